package dev.ordeal.checkers.logs;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The first jump over each placement of a key. Placements that have one are bypassed with path
 * compression, so repeated jumps over a long range take no longer than short ones. Mutable.
 */
final class Jumps {
  private final KeyLog log;
  private @Nullable Jump[] first = new Jump[0];

  /** Leads from each index towards the next one without a jump. */
  private int[] next = new int[0];

  Jumps(KeyLog log) {
    this.log = log;
  }

  void add(Jump jump) {
    int size = log.placements.size();
    int from = log.indexAbove(jump.after());
    if (from == size || log.placements.get(from).offset >= jump.next()) {
      return;
    }
    if (first.length == 0) {
      first = new Jump[size];
      next = new int[size + 1];
      Arrays.setAll(next, i -> i);
    }
    for (int i = free(from); i < size && log.placements.get(i).offset < jump.next(); i = free(i)) {
      first[i] = jump;
      next[i] = i + 1;
    }
  }

  private int free(int from) {
    int i = from;
    while (next[i] != i) {
      next[i] = next[next[i]];
      i = next[i];
    }
    return i;
  }

  /** Returns the first jump over the placement with an index. */
  @Nullable Jump over(int index) {
    return first.length == 0 ? null : first[index];
  }
}
