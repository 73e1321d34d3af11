package dev.ordeal.checkers.linearizable.internal.problem;

import java.util.Arrays;

/**
 * The invocation and completion of each operation, as closed intervals of ranks. A rank is a
 * position in the sequence of these events. Ranks are unique and less than twice the number of
 * operations.
 *
 * @param begin the rank at which each operation began
 * @param end the rank at which each operation ended, or {@link #NEVER} if it is indeterminate
 */
public record Intervals(int[] begin, int[] end) {
  /** A rank after all others. */
  public static final int NEVER = Integer.MAX_VALUE;

  /** The number of operations. */
  public int size() {
    return begin.length;
  }

  /** Whether one operation ended before another began. */
  public boolean precedes(int first, int second) {
    return end[first] < begin[second];
  }

  /**
   * Returns whether an operation is indeterminate: it may take effect at any time after its
   * invocation, or never.
   */
  public boolean isOptional(int operation) {
    return end[operation] == NEVER;
  }

  /**
   * Returns the event at each rank: {@code 2 * i} if operation i begins, {@code 2 * i + 1} if it
   * ends, or -1.
   */
  public int[] events() {
    int[] events = new int[2 * size()];
    Arrays.fill(events, -1);
    for (int i = 0; i < size(); i++) {
      events[begin[i]] = 2 * i;
      if (!isOptional(i)) {
        events[end[i]] = 2 * i + 1;
      }
    }
    return events;
  }

  static Intervals of(int operations, int[] events) {
    int[] begin = new int[operations];
    int[] end = new int[operations];
    Arrays.fill(end, NEVER);
    for (int rank = 0; rank < events.length; rank++) {
      ((events[rank] & 1) == 0 ? begin : end)[events[rank] >> 1] = rank;
    }
    return new Intervals(begin, end);
  }
}
