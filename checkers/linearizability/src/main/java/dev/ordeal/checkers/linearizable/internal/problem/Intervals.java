package dev.ordeal.checkers.linearizable.internal.problem;

import java.util.Arrays;

/**
 * The time interval of each operation in a linearizability check. Times are given as <i>ranks</i>:
 * all invocations and completions are sorted by time, and an event's rank is its position in that
 * sequence. An interval includes both its ends. Ranks are unique and less than twice the number of
 * operations.
 *
 * @param begin the rank of each operation's invocation
 * @param end the rank of each operation's completion, or {@link #NEVER} if it is indeterminate
 */
public record Intervals(int[] begin, int[] end) {
  /** A rank after all others. */
  public static final int NEVER = Integer.MAX_VALUE;

  /** The average number of moves per element after which insertion sort is abandoned. */
  private static final long MOVES_PER_END = 8;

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

  /** Replaces distinct times by their ranks, in place. The begins must be ascending. */
  static Intervals ranked(int[] begin, int[] end) {
    long[] ends = new long[end.length];
    int filled = 0;
    for (int i = 0; i < end.length; i++) {
      if (end[i] != NEVER) {
        ends[filled++] = (long) end[i] << 32 | i;
      }
    }
    sortNearlySorted(ends, filled);
    int ended = 0;
    for (int i = 0; i < begin.length; i++) {
      while (ended < filled && (int) (ends[ended] >>> 32) < begin[i]) {
        end[(int) ends[ended]] = i + ended++;
      }
      begin[i] = i + ended;
    }
    for (; ended < filled; ended++) {
      end[(int) ends[ended]] = begin.length + ended;
    }
    return new Intervals(begin, end);
  }

  /**
   * Sorts by insertion, which takes linear time if few operations overlap. Falls back to the
   * library's sort if many do.
   */
  private static void sortNearlySorted(long[] ends, int length) {
    long moves = 0;
    for (int i = 1; i < length; i++) {
      long end = ends[i];
      int at = i;
      for (; at > 0 && ends[at - 1] > end; at--) {
        ends[at] = ends[at - 1];
      }
      ends[at] = end;
      moves += i - at;
      if (moves > MOVES_PER_END * length) {
        Arrays.sort(ends, 0, length);
        return;
      }
    }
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
