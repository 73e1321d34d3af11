package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.history.History;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A history in which the ops with equal times are in their likeliest order: those of each process
 * are spread evenly over their tick. Logs that were written client by client are far from that.
 *
 * @param origins the position of each op in the original history
 */
record Interleaving(History history, List<Integer> origins) {
  static Interleaving of(History original) {
    double[] shares = new double[original.size()];
    for (int from = 0, to = 0; from < shares.length; from = to) {
      var counts = new HashMap<Integer, Integer>();
      for (; to < shares.length && original.time(to) == original.time(from); to++) {
        shares[to] = counts.merge(original.process(to), 1, Integer::sum) - 0.5;
      }
      for (int at = from; at < to; at++) {
        shares[at] /= counts.getOrDefault(original.process(at), 1);
      }
    }
    var origins =
        IntStream.range(0, shares.length)
            .boxed()
            .sorted(
                Comparator.<Integer>comparingLong(original::time)
                    .thenComparingDouble(at -> shares[at]))
            .toList();
    var history = History.builder();
    origins.forEach(at -> history.add(original.get(at)));
    return new Interleaving(history.build(), origins);
  }

  /** Returns the linearization of a key with the positions of the original history. */
  ObjectDecision original(ObjectDecision part) {
    int[] order = Arrays.stream(((Ordered) part.decision()).order()).map(origins::get).toArray();
    return new ObjectDecision(
        part.key(), part.problem(), part.algorithm(), new Ordered(order, part.decision().steps()));
  }
}
