package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches depth-first for another legal order of a few consecutive operations of a linearization.
 * It must end in the same state, so that the operations after them stay legal. Sets of operations
 * are the bits of a long.
 */
final class Reordering<S> {
  static final int MOST_OPERATIONS = Long.SIZE - 1;

  private record Visit(long left, Object state) {}

  private final Model<S> model;
  private final Call[] calls;
  private final long[] before;
  private final int[] order;
  private final Set<Visit> visited = new HashSet<>();

  /** For each read-only call, the calls after which it may be legal although it was not before. */
  private final long[] sources;

  private long pure;
  private @Nullable S end;

  private final int mostVisits;
  private long optional;
  private int length;

  /**
   * Prepares one search.
   *
   * @param before for each call, those that must precede it
   */
  Reordering(Model<S> model, Call[] calls, long[] before, int mostVisits) {
    this.model = model;
    this.calls = calls;
    this.before = before;
    this.mostVisits = mostVisits;
    order = new int[calls.length];
    sources = new long[calls.length];
  }

  /**
   * Returns the positions of the calls in a new order, or none if the search finds no order. Calls
   * without a result may be left out.
   *
   * @param used the number of leading calls, which are in a legal order from the state {@code
   *     start}
   * @param isLast whether no operation follows, so that any final state will do
   */
  int[] find(int used, S start, boolean isLast) {
    S reached = replay(used, start);
    end = isLast ? null : reached;
    return complete((1L << calls.length) - 1, start) ? Arrays.copyOf(order, length) : new int[0];
  }

  /**
   * Finds the read-only calls and their sources, and returns the final state of the given order.
   */
  private S replay(int used, S start) {
    for (int i = 0; i < calls.length; i++) {
      pure |= model.isPure(calls[i]) ? 1L << i : 0;
      optional |= calls[i].seen() ? 0 : 1L << i;
    }
    S state = start;
    for (int i = 0; i < calls.length; i++) {
      S next = after(state, i);
      boolean isOverwrite = model.isOverwrite(calls[i]);
      state = i < used ? Objects.requireNonNull(next) : state;
      for (long reads = (pure >>> i & 1) == 0 ? pure : 0; reads != 0; reads &= reads - 1) {
        int read = Long.numberOfTrailingZeros(reads);
        sources[read] |= !isOverwrite || next == null || after(next, read) != null ? 1L << i : 0;
      }
    }
    return state;
  }

  private @Nullable S after(S state, int call) {
    return model.step(state, calls[call]) instanceof Model.To<S> to ? to.state() : null;
  }

  private boolean complete(long left, S state) {
    int place = calls.length - Long.bitCount(left);
    if ((left & ~optional) == 0 && (end == null || end.equals(state))) {
      length = place;
      return true;
    }
    for (long reads = left & pure; reads != 0; reads &= reads - 1) {
      int read = Long.numberOfTrailingZeros(reads);
      boolean isLegal = after(state, read) != null;
      if (isLegal && (before[read] & left) == 0) {
        // A read-only call that is legal now gains nothing by waiting.
        order[place] = read;
        return complete(left & ~(1L << read), state);
      } else if (!isLegal && (sources[read] & left) == 0) {
        return false;
      }
    }
    if (visited.size() > mostVisits || !visited.add(new Visit(left, state))) {
      return false;
    }
    for (long updates = left & ~pure; updates != 0; updates &= updates - 1) {
      int update = Long.numberOfTrailingZeros(updates);
      S next = (before[update] & left) == 0 ? after(state, update) : null;
      order[place] = update;
      if (next != null
          && !((optional >>> update & 1) != 0 && next.equals(state))
          && complete(left & ~(1L << update), next)) {
        return true;
      }
    }
    return false;
  }
}
