package dev.ordeal.checkers.services;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ActiveNodes;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.history.internal.Notation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a job queue has lost the jobs that are still outstanding at the end of a run.
 *
 * <p>The jobs count as lost only if the queue is <em>drained</em>, meaning that dequeues have
 * stopped returning new jobs. Precisely, the last empty dequeue of the final phase must have begun
 * at least one stability period after the last new job. (The stability period is how long the final
 * phase requires a state to persist.) A job may be waiting on any node that {@linkplain ActiveNodes
 * serves clients alongside other nodes}, so each such node must be drained too.
 *
 * <p>An indeterminate dequeue may have taken one job. A queue with redelivery must deliver that job
 * again within the recovery time. In any other queue the job is gone, and no client can distinguish
 * that from a loss.
 */
final class LostJobs {
  /** A job that the queue must still deliver, and its last delivery if there was one. */
  record Outstanding(Object job, ClientOperation put, Optional<ClientOperation> taken) {}

  private final FinalReads finals;
  private final ActiveNodes active;
  private final List<ClientOperation> dequeues;
  private final long again;
  private final boolean redelivers;

  /** When the last dequeue began that delivered a job for the first time. */
  private long lastNewJob = -1;

  /**
   * Prepares the check.
   *
   * @param again the redelivery timeout in nanoseconds; 0 if it is not specified
   * @param redelivers whether a job comes again after its delivery was lost
   */
  LostJobs(
      FinalReads finals,
      ActiveNodes active,
      List<ClientOperation> dequeues,
      long again,
      boolean redelivers) {
    this.finals = finals;
    this.active = active;
    this.dequeues = dequeues;
    this.again = again;
    this.redelivers = redelivers;
    var delivered = new HashSet<Object>();
    for (ClientOperation dequeue : dequeues) {
      Budget.spend(1);
      if (dequeue.output() != null && delivered.add(dequeue.output())) {
        lastNewJob = dequeue.begin();
      }
    }
  }

  /** Adds lost jobs to the findings, and returns the verdict for the case that it adds none. */
  Verdict check(List<Outstanding> outstanding, Findings findings) {
    if (outstanding.isEmpty()) {
      return valid("every acknowledged job was delivered");
    }
    var empty = lastEmpty();
    if (empty.isEmpty() || finals.isSlow()) {
      return finals.undecided(question(outstanding.size()), "dequeue found the queue drained");
    }
    var overdue = outstanding.stream().filter(job -> isOverdue(job, empty.get())).toList();
    long unseen = indeterminate().filter(dequeue -> mayHoldJob(dequeue, empty.get())).count();
    if (overdue.size() > unseen) {
      var undrained = undrained(overdue, unseen, empty.get());
      if (undrained.isPresent()) {
        return Verdict.unknown(
            Gap.Cause.FINAL_STATE_UNKNOWN,
            ("cannot decide %s: the jobs may still be queued on %s, which was not drained after the"
                    + " final heal")
                .formatted(question(outstanding.size()), undrained.get()));
      }
      overdue.forEach(
          job -> findings.add(job.job(), "lost-job", () -> lost(job, empty.get(), unseen)));
    }
    return unproven(outstanding.size());
  }

  private Verdict unproven(int outstanding) {
    if (redelivers) {
      return finals.undecided(question(outstanding), "dequeue waited for their redelivery");
    }
    long plausible = indeterminate().filter(this::isBeforeDrained).count();
    if (outstanding > plausible) {
      return Verdict.unknown(
          Gap.Cause.CHECK_UNDECIDED,
          ("%d jobs were never delivered, and only dequeues that timed out on an empty queue can"
                  + " have taken them: find out why these time out after the final heal")
              .formatted(outstanding));
    }
    String reason =
        ("Jobs that no client received: %d. Each of %d indeterminate dequeues may have taken one,"
                + " so a loss of these jobs cannot be detected.")
            .formatted(outstanding, plausible);
    return valid("every acknowledged job was delivered, or may have been")
        .withEvidence(
            Evidence.of(
                List.of(
                    Obligation.open(Obligation.Kind.CHECK, "undelivered jobs")
                        .notApplicable(reason))));
  }

  private static String question(int outstanding) {
    return "whether jobs are lost (%d outstanding)".formatted(outstanding);
  }

  private static Verdict valid(String reason) {
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), Map.of(), Map.of());
  }

  /** Returns an active node that was not seen empty late enough to show that jobs are lost. */
  private Optional<String> undrained(List<Outstanding> overdue, long unseen, ClientOperation last) {
    List<String> nodes = finals.nodes();
    return IntStream.range(0, nodes.size())
        .filter(node -> active.isActive(node, "dequeue"))
        .mapToObj(nodes::get)
        .filter(node -> !node.equals(reader(last)))
        .filter(node -> !showsLoss(node, overdue, unseen))
        .findFirst();
  }

  private boolean showsLoss(String node, List<Outstanding> overdue, long unseen) {
    return empties()
        .filter(empty -> reader(empty).equals(node) && !isBeforeDrained(empty))
        .reduce((earlier, later) -> later)
        .filter(empty -> overdue.stream().filter(job -> isOverdue(job, empty)).count() > unseen)
        .isPresent();
  }

  private String reader(ClientOperation dequeue) {
    return finals.reader(dequeue.invoke().process());
  }

  private Stream<ClientOperation> empties() {
    return dequeues.stream()
        .filter(one -> one.isOk() && one.output() == null && finals.isFinal(one.invoke()));
  }

  private Optional<ClientOperation> lastEmpty() {
    return empties()
        .reduce((earlier, later) -> later)
        .filter(last -> last.begin() >= lastNewJob + finals.stability().toNanos());
  }

  private Stream<ClientOperation> indeterminate() {
    return dequeues.stream().filter(dequeue -> !dequeue.isOk() && !dequeue.isFailed());
  }

  private boolean isBeforeDrained(ClientOperation dequeue) {
    long quietSince = Math.max(lastNewJob, finals.start());
    return finals.stability().isZero()
        || dequeue.begin() - quietSince < finals.stability().toNanos();
  }

  /** Returns whether a job that an indeterminate dequeue took may still be with that dequeue. */
  private boolean mayHoldJob(ClientOperation dequeue, ClientOperation empty) {
    if (!redelivers) {
      return true;
    }
    // A job that is always taken anew by indeterminate dequeues was still not delivered in time.
    if (finals.isAtDeadline(empty.invoke())
        && empty.begin() - finals.start() > Thresholds.STUCK_PAUSES * again) {
      return false;
    }
    return again == 0
        || dequeue.completion() == null
        || dequeue.completion().time() + again >= empty.begin();
  }

  private boolean isOverdue(Outstanding job, ClientOperation empty) {
    return job.put.isBefore(empty)
        && job.taken.map(take -> take.end() + again < empty.begin()).orElse(true);
  }

  private Anomaly lost(Outstanding job, ClientOperation empty, long unseen) {
    String fate =
        job.taken
            .map(take -> "%s took it and did not acknowledge it".formatted(take.who()))
            .orElse("no client received it");
    String because =
        "job %s was enqueued at %s, %s, and %s finds no job left %s%s"
            .formatted(
                Notation.value(job.job),
                Notation.moment(job.put.end()),
                fate,
                reader(empty),
                finals.when(empty.invoke()),
                caveat(unseen));
    var witness = Stream.concat(Stream.of(job.put, empty), job.taken.stream());
    return new Anomaly("lost-job", because, ClientOperation.witness(witness));
  }

  private String caveat(long unseen) {
    if (unseen > 0) {
      return "; indeterminate dequeues may have taken %d of the missing jobs".formatted(unseen);
    }
    return redelivers && again == 0 && indeterminate().findAny().isPresent()
        ? "; if an indeterminate dequeue took it, it was not redelivered within Trial.recovery"
        : "";
  }
}
