package dev.ordeal.checkers.timeline.internal.shared;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.Observers;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Confirms faults that the backend cannot probe, such as the kill of a library in the test's JVM.
 * Such a fault took effect if a client operation failed while it was active, with an error that did
 * not occur before the first fault. An unrelated outage can coincide with a fault, so this must
 * hold for more than half of the faults of its kind.
 */
final class ClientFailures {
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
    var probed =
        faults.stream()
            .map(fault -> isUnverified(fault) ? fault.probed(failures.probe(fault)) : fault)
            .toList();
    return IntStream.range(0, faults.size())
        .mapToObj(
            i ->
                isUnverified(faults.get(i)) && !isMostlyConfirmed(faults.get(i).kind(), probed)
                    ? faults.get(i).probed(unconfirmed(faults.get(i)))
                    : probed.get(i))
        .toList();
  }

  private static boolean isMostlyConfirmed(String kind, List<AppliedFault> faults) {
    var ofKind = faults.stream().filter(fault -> fault.kind().equals(kind)).toList();
    return 2 * ofKind.stream().filter(AppliedFault::isConfirmed).count() > ofKind.size();
  }

  private static Probe unconfirmed(AppliedFault fault) {
    return new Probe(Probe.Result.UNCONFIRMED, fault.probe().observation(), fault.applied());
  }

  private static boolean isUnverified(AppliedFault fault) {
    return NemesisValue.of(fault.injection().value()).isEffectUnverified();
  }

  private Probe probe(AppliedFault fault) {
    for (int at = fault.began().position(); at < history.size(); at++) {
      Optional<String> failure = failure(at).filter(one -> !usual.contains(one));
      if (failure.isPresent()
          && fault.overlaps(history.time(history.partner(at)), history.time(at))) {
        return new Probe(Probe.Result.CONFIRMED, failure.get(), Moment.at(history, at));
      }
    }
    return unconfirmed(fault);
  }

  private Optional<String> failure(int at) {
    Op.Type type = history.type(at);
    return Observers.isLoad(history, at) && type.completes() && type != Op.Type.OK
        ? Optional.of("a client's " + history.f(at) + " failed: " + history.get(at).error())
        : Optional.empty();
  }
}
