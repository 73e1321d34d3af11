package dev.ordeal.results.report;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalHeal;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The fault at a point that most likely caused an anomaly.
 *
 * @param later the later faults at points that could have caused it too
 */
record Culprit(AppliedFault fault, List<AppliedFault> later) {

  /**
   * Returns the fault in the anomaly's witness, else the first after the witness began, else the
   * first after an operation that the witness's result lists, else the last of all. A fault that
   * had no effect is never the culprit.
   */
  static Optional<Culprit> of(FaultTimeline timeline, Anomaly anomaly) {
    List<Op> witness = anomaly.witness();
    long until = witness.stream().mapToLong(Op::time).max().orElse(Long.MAX_VALUE);
    List<AppliedFault> faults =
        timeline.faults().stream()
            .filter(fault -> fault.point().isPresent() && !fault.isIneffective())
            .filter(fault -> fault.began().time() <= until)
            .toList();
    if (faults.isEmpty()) {
      // The history may be missing, and then has no invocation of the witness either.
      return Optional.empty();
    }
    for (AppliedFault fault : faults) {
      if (witness.stream().anyMatch(op -> op.index() == fault.injection().index())) {
        return Optional.of(
            new Culprit(firstOfOutage(timeline.history(), faults, fault), List.of()));
      }
    }
    long began = earliestCause(timeline.history(), anomaly);
    boolean isAfterAll = faults.stream().allMatch(fault -> fault.applied().time() < began);
    long from = isAfterAll ? firstListed(timeline.history(), anomaly).orElse(began) : began;
    var possible = faults.stream().filter(fault -> fault.applied().time() >= from).toList();
    return Optional.of(
        possible.isEmpty()
            ? new Culprit(faults.get(faults.size() - 1), List.of())
            : new Culprit(possible.get(0), possible.subList(1, possible.size())));
  }

  private static long earliestCause(History history, Anomaly anomaly) {
    return anomaly.witness().stream()
        .filter(op -> !op.isNemesis())
        .map(op -> invocation(history, op))
        .min(Comparator.comparingLong(Op::time))
        .map(
            first ->
                anomaly.isDataLoss() && anomaly.breaks().value() instanceof Collection<?> read
                    ? endOfLoss(history, first, read)
                    : first.time())
        .orElse(Long.MAX_VALUE);
  }

  /** Returns when the first operation began whose id the violating result lists. */
  private static OptionalLong firstListed(History history, Anomaly anomaly) {
    if (anomaly.witness().isEmpty() || !(anomaly.breaks().value() instanceof Collection<?> ids)) {
      return OptionalLong.empty();
    }
    var listed = ids.stream().map(String::valueOf).collect(Collectors.toSet());
    return history
        .invocations()
        .filter(at -> history.value(at) != null && listed.contains("" + history.value(at)))
        .mapToLong(history::time)
        .findFirst();
  }

  private static Op invocation(History history, Op op) {
    int partner = op.type().completes() && op.index() >= 0 ? history.partner(op.index()) : -1;
    return partner < 0 ? op : history.get(partner);
  }

  /**
   * Returns the time of the last add in the sequence of mostly lost adds that begins with the given
   * one. A fault that destroys a file also loses elements that were acknowledged long before it.
   */
  private static long endOfLoss(History history, Op first, Collection<?> read) {
    var kept = new HashSet<Object>(read);
    long end = first.time();
    int excess = 0;
    boolean areElements = false;
    for (int at : history.invocations().toArray()) {
      if (history.f(at).equals(first.f()) && history.outcome(at) == Op.Type.OK) {
        boolean isKept = kept.contains(history.value(at));
        areElements |= isKept;
        excess += at <= first.index() ? 0 : isKept ? -1 : 1;
        if (excess > 0) {
          end = history.time(at);
          excess = 0;
        }
      }
    }
    return areElements ? end : first.time();
  }

  /**
   * Returns the first fault on the same node after which that node served no client until this one.
   * A sweep goes on to crash a node that cannot start at the points of its failing starts.
   */
  private static AppliedFault firstOfOutage(
      History history, List<AppliedFault> faults, AppliedFault last) {
    List<String> nodes = last.targets().nodes();
    List<String> served = FinalHeal.in(history).map(FinalHeal::nodes).orElse(List.of());
    boolean hasClients = !Collections.disjoint(served, nodes);
    long worked =
        history
            .invocations()
            .filter(at -> at < last.injection().index() && history.outcome(at) == Op.Type.OK)
            .filter(
                at ->
                    !hasClients || nodes.contains(served.get(history.process(at) % served.size())))
            .mapToLong(history::time)
            .max()
            .orElse(0);
    return faults.stream()
        .filter(fault -> fault.isCrash() && fault.targets().nodes().equals(nodes))
        .filter(
            fault -> fault.applied().time() > worked && fault.began().time() < last.began().time())
        .findFirst()
        .orElse(last);
  }
}
