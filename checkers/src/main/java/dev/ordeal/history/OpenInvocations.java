package dev.ordeal.history;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * What each process has open. Processes count from 0 as a rule, so they index an array; a stranger
 * may call them what he likes.
 */
final class OpenInvocations {
  /** A process may begin something. */
  static final int FREE = -1;

  /** A process will never do anything again. */
  static final int RETIRED = -2;

  private static final int INDEXED = 1 << 16;

  private final Map<Integer, Integer> others = new HashMap<>();
  private int[] indexed = new int[0];

  /** The position of its invocation, {@link #FREE} or {@link #RETIRED}. */
  int get(int process) {
    if (process >= INDEXED) {
      return others.getOrDefault(process, FREE);
    }
    return process < indexed.length ? indexed[process] : FREE;
  }

  void put(int process, int state) {
    if (process >= INDEXED) {
      others.put(process, state);
      return;
    }
    if (process >= indexed.length) {
      int length = indexed.length;
      indexed = Arrays.copyOf(indexed, Math.max(64, 2 * process));
      Arrays.fill(indexed, length, indexed.length, FREE);
    }
    indexed[process] = state;
  }
}
