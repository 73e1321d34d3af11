package dev.ordeal.checkers.services;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.Acknowledgements;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.timeline.ActiveNodes;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.checkers.services.internal.FinalState;
import dev.ordeal.checkers.services.internal.Sources;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Checks a job queue: every delivered job was enqueued, no job is redelivered when the guarantee
 * forbids it, and {@linkplain LostJobs no job is lost}.
 *
 * @param again the time in nanoseconds after which an unacknowledged job is redelivered; empty if
 *     the queue need not redeliver jobs
 * @param isOnce whether no job may be delivered twice
 */
record JobDelivery(OptionalLong again, boolean isOnce) {

  Verdict judge(Reading reading) {
    var puts = ClientOperation.in(reading, "enqueue");
    var dequeues = ClientOperation.in(reading, "dequeue");
    var sources = new Sources(puts);
    var acks = new Sources(ClientOperation.in(reading, "ack"));
    var takes = takes(dequeues);
    var findings = new Findings();
    takes.forEach((job, all) -> unexpected(job, all, sources, acks, findings));
    boolean redelivers =
        again.isPresent() || !isOnce && !Acknowledgements.areIgnored(reading.recorded());
    var finals = FinalState.phase(reading.plain(), puts);
    var active = new ActiveNodes(reading.plain(), finals.nodes().size());
    Verdict kept =
        new LostJobs(finals, active, dequeues, again.orElse(0), redelivers)
            .check(
                outstanding(new Sources(beforeProbes(puts, dequeues, finals)), takes, acks),
                findings);
    if (!findings.isEmpty()) {
      return findings.verdict();
    }
    return puts.stream().noneMatch(ClientOperation::isOk)
        ? Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, "no enqueue was ever acknowledged")
        : kept.withStats(Map.of("jobs", (long) sources.all().size()));
  }

  /** The final phase may enqueue after its last dequeue, to show that the queue accepts jobs. */
  private static List<ClientOperation> beforeProbes(
      List<ClientOperation> puts, List<ClientOperation> dequeues, FinalReads finals) {
    int last = dequeues.isEmpty() ? -1 : dequeues.get(dequeues.size() - 1).invoke().index();
    return puts.stream()
        .filter(put -> put.invoke().index() < last || !finals.isFinal(put.invoke()))
        .toList();
  }

  private static Map<Object, List<ClientOperation>> takes(List<ClientOperation> dequeues) {
    var takes = new LinkedHashMap<Object, List<ClientOperation>>();
    for (ClientOperation operation : dequeues) {
      Budget.spend(1);
      Object job = operation.output();
      if (job != null) {
        takes.computeIfAbsent(job, any -> new ArrayList<>()).add(operation);
      }
    }
    return takes;
  }

  /** Reports a delivered job that was never enqueued, or that must not be redelivered. */
  private void unexpected(
      Object job, List<ClientOperation> takes, Sources sources, Sources acks, Findings findings) {
    for (ClientOperation take : takes) {
      Budget.spend(1);
      sources.missing(job, take).ifPresent(anomaly -> findings.add(job, anomaly));
    }
    long puts = sources.of(job).stream().filter(operation -> !operation.isFailed()).count();
    if (isOnce && puts > 0 && takes.size() > puts) {
      findings.add(job, takenTwice(job, takes));
    }
    if (again.isPresent() && puts == 1) {
      for (ClientOperation ack : acks.of(job)) {
        Budget.spend(1);
        takes.stream()
            .filter(ack::isBefore)
            .findFirst()
            .ifPresent(take -> findings.add(job, afterAck(job, ack, take)));
      }
    }
  }

  private static Anomaly takenTwice(Object job, List<ClientOperation> takes) {
    String because =
        "job %s was delivered to both p%d and p%d"
            .formatted(
                Notation.value(job),
                takes.get(0).invoke().process(),
                takes.get(takes.size() - 1).invoke().process());
    return new Anomaly("taken-twice", because, ClientOperation.witness(takes.stream()));
  }

  private static Anomaly afterAck(Object job, ClientOperation ack, ClientOperation take) {
    String because =
        "job %s was delivered to p%d after p%d had acknowledged it at %s"
            .formatted(
                Notation.value(job),
                take.invoke().process(),
                ack.invoke().process(),
                Notation.moment(ack.end()));
    return new Anomaly("taken-after-ack", because, ClientOperation.witness(Stream.of(ack, take)));
  }

  private List<LostJobs.Outstanding> outstanding(
      Sources sources, Map<Object, List<ClientOperation>> takes, Sources acks) {
    var outstanding = new ArrayList<LostJobs.Outstanding>();
    for (var job : sources.all().entrySet()) {
      var taken = takes.getOrDefault(job.getKey(), List.of());
      boolean mayBeAcknowledged = acks.of(job.getKey()).stream().anyMatch(ack -> !ack.isFailed());
      boolean isDone = !taken.isEmpty() && (again.isEmpty() || mayBeAcknowledged);
      var put = job.getValue().stream().filter(ClientOperation::isOk).findFirst();
      if (put.isPresent() && !isDone) {
        var last = taken.stream().reduce((earlier, later) -> later);
        outstanding.add(new LostJobs.Outstanding(job.getKey(), put.get(), last));
      }
    }
    return outstanding;
  }
}
