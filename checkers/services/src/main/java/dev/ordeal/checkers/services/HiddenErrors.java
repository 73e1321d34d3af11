package dev.ordeal.checkers.services;

import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.history.History;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the reads of a durable counter whose error may have lasted. Each indeterminate update
 * widens the bounds, so the final reads can include a lost or repeated update and still be within
 * them.
 *
 * <p>A wrong read may also be stale, which is allowed. That is assumed if the system has stale
 * reads even without a fault. No stale read exceeds all increments of a counter that only grows.
 */
final class HiddenErrors {
  private final FaultWindows faults;
  private final boolean lags;

  HiddenErrors(History history, Collection<Tally> counters) {
    faults = FaultTimeline.inferred(history).windows();
    lags = counters.stream().anyMatch(this::lagsWithoutFaults);
  }

  /** Returns the worst read of a counter, unless its error is stale or has provably gone. */
  Optional<ClientOperation> of(Tally counter, List<ClientOperation> finalReads) {
    return of(counter, finalReads, false).or(() -> of(counter, finalReads, true));
  }

  private Optional<ClientOperation> of(
      Tally counter, List<ClientOperation> finalReads, boolean isLow) {
    boolean mayBeStale = isLow || counter.isEverTaken();
    long hidden =
        finalReads.stream().mapToLong(one -> -counter.excess(one, !isLow)).max().orElse(0);
    return counter.reads().stream()
        .filter(read -> counter.excess(read, isLow) > 0)
        .max(Comparator.comparingLong(read -> counter.excess(read, isLow)))
        .filter(read -> mayBeStale ? !lags && counter.excess(read, isLow) <= hidden : hidden > 0);
  }

  private boolean lagsWithoutFaults(Tally counter) {
    ClientOperation earlier = null;
    for (ClientOperation read : counter.reads()) {
      if (counter.isWrong(read) && !faults.meet(Long.MIN_VALUE, read.end())) {
        return true;
      } else if (earlier != null && jumpsWithoutFaults(counter, earlier, read)) {
        return true;
      }
      earlier = read;
    }
    return false;
  }

  /** An update that began during a fault may be retried after it. */
  private boolean jumpsWithoutFaults(Tally counter, ClientOperation from, ClientOperation to) {
    return counter.isJump(from, to)
        && !faults.meet(from.begin(), to.end())
        && counter.between(from, to).stream()
            .filter(update -> update.completion() != null)
            .filter(update -> update.response().time() >= from.begin())
            .noneMatch(update -> faults.meet(update.begin(), to.end()));
  }
}
