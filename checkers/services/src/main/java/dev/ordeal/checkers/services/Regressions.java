package dev.ordeal.checkers.services;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.services.internal.ClientOperation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds two reads of a counter, one after the other, whose difference the updates between them
 * cannot explain. The simplest case is a grow-only count that goes back. This needs no search, so
 * it also works where indeterminate updates leave linearizability undecided.
 */
final class Regressions {

  /** Two reads that contradict each other. */
  record Pair(ClientOperation first, ClientOperation second) {}

  private Regressions() {}

  /** Compares each read with the two earlier reads that constrain it most. */
  static Optional<Pair> in(List<ClientOperation> reads, LeastCount bound) {
    var byEnd = reads.stream().sorted(Comparator.comparingLong(ClientOperation::end)).toList();
    var byBegin = reads.stream().sorted(Comparator.comparingLong(ClientOperation::begin)).toList();
    ClientOperation highest = null;
    ClientOperation furthestAhead = null;
    int ended = 0;
    for (ClientOperation read : byBegin) {
      Budget.spend(1);
      while (ended < byEnd.size() && byEnd.get(ended).isBefore(read)) {
        ClientOperation earlier = byEnd.get(ended++);
        if (highest == null || bound.gross(earlier) >= bound.gross(highest)) {
          highest = earlier;
        }
        if (furthestAhead == null || bound.surplus(earlier) >= bound.surplus(furthestAhead)) {
          furthestAhead = earlier;
        }
      }
      if (highest != null && isMissed(bound, highest, read)) {
        return Optional.of(new Pair(highest, read));
      }
      if (furthestAhead != null && isMissed(bound, furthestAhead, read)) {
        return Optional.of(new Pair(furthestAhead, read));
      }
    }
    return Optional.empty();
  }

  private static boolean isMissed(LeastCount bound, ClientOperation first, ClientOperation second) {
    return bound.isMissedBetween(first, Tally.count(first), second, Tally.count(second));
  }
}
