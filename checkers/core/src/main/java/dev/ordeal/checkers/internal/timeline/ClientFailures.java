package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.Impact.Caveat;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Confirms faults that the backend cannot probe, such as the kill of a library in the test's JVM.
 * Such a fault took effect if a client operation failed while it was active, with an error that did
 * not occur before the first fault. An unrelated outage can coincide with a fault, so this must
 * hold for more than half of the faults of its kind. If it is the only one, the failures must also
 * span at least half of its duration.
 */
public final class ClientFailures {
  private final History history;
  private final Set<String> usual = new HashSet<>();

  private ClientFailures(History history, int firstFault) {
    this.history = history;
    for (int at = 0; at < firstFault; at++) {
      failure(at).ifPresent(usual::add);
    }
  }

  /** Returns the faults, with a result for each one that the backend could not probe. */
  static List<AppliedFault> confirm(History history, List<AppliedFault> faults) {
    if (faults.stream().noneMatch(ClientFailures::isUnverified)) {
      return faults;
    }
    var failures = new ClientFailures(history, faults.get(0).began().position());
    var results = new IdentityHashMap<AppliedFault, AppliedFault>();
    for (var ofKind : faults.stream().collect(Collectors.groupingBy(AppliedFault::kind)).values()) {
      var probed =
          ofKind.stream()
              .map(fault -> isUnverified(fault) ? fault.probed(failures.probe(fault)) : fault)
              .toList();
      boolean isConclusive = failures.isConclusive(probed);
      for (int i = 0; i < ofKind.size(); i++) {
        AppliedFault fault = ofKind.get(i);
        results.put(
            fault,
            isConclusive || !isUnverified(fault)
                ? probed.get(i)
                : fault.probed(unconfirmed(fault)));
      }
    }
    return faults.stream().map(fault -> results.getOrDefault(fault, fault)).toList();
  }

  /** Returns whether the failures alone confirm the faults of a kind that overlap no other kind. */
  public static boolean confirm(FaultTimeline timeline, String kind) {
    var all = timeline.faults();
    var others = all.stream().filter(one -> !one.kind().equals(kind)).toList();
    var failures = new ClientFailures(timeline.history(), all.get(0).began().position());
    return failures.isConclusive(
        timeline.ofKind(kind).applied().stream()
            .filter(one ->
                others.stream()
                    .noneMatch(other -> other.overlaps(one.began().time(), one.healed().time())))
            .map(one -> one.probed(failures.probe(one)))
            .toList());
  }

  private boolean isConclusive(List<AppliedFault> probed) {
    return 2 * probed.stream().filter(AppliedFault::isConfirmed).count() > probed.size()
        && (probed.size() > 1 || spanHalfOf(probed.get(0)));
  }

  /** Returns whether new failures cover at least half of the time for which a fault was active. */
  private boolean spanHalfOf(AppliedFault fault) {
    var times =
        during(fault)
            .boxed()
            .flatMapToLong(at -> LongStream.of(history.time(history.partner(at)), history.time(at)))
            .summaryStatistics();
    long end = Math.min(fault.healing().time(), history.time(history.size() - 1));
    return times.getCount() > 0
        && 2 * (times.getMax() - times.getMin()) >= end - fault.applied().time();
  }

  /** Returns the positions of the new failures that overlap a fault. */
  private IntStream during(AppliedFault fault) {
    return IntStream.range(fault.began().position(), history.size())
        .filter(at -> failure(at).filter(one -> !usual.contains(one)).isPresent())
        .filter(at -> fault.overlaps(history.time(history.partner(at)), history.time(at)));
  }

  private static Probe unconfirmed(AppliedFault fault) {
    return new Probe(Probe.Result.UNCONFIRMED, fault.probe().observation(), fault.applied());
  }

  private static boolean isUnverified(AppliedFault fault) {
    return fault.has(Caveat.EFFECT_UNVERIFIED);
  }

  private Probe probe(AppliedFault fault) {
    return during(fault)
        .mapToObj(at ->
            new Probe(Probe.Result.CONFIRMED, failure(at).orElseThrow(), Moment.at(history, at)))
        .findFirst()
        .orElseGet(() -> unconfirmed(fault));
  }

  private Optional<String> failure(int at) {
    Op.Type type = history.type(at);
    return Observers.isLoad(history, at) && type.completes() && type != Op.Type.OK
        ? Optional.of("a client's " + history.f(at) + " failed: " + history.get(at).error())
        : Optional.empty();
  }
}
