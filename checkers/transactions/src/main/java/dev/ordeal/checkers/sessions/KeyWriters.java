package dev.ordeal.checkers.sessions;

import java.util.Arrays;

/**
 * An index of the register writes to each key, for checking sequential consistency. The writes are
 * grouped by client session, and listed in the order in which that session issued them.
 */
final class KeyWriters {
  private final Program program;

  /** For each key, the index of its first group, followed by an end sentinel. */
  private final int[] groupBase;

  /**
   * For each group, the index of its first write in {@link #writes}, followed by an end sentinel.
   */
  private final int[] writeBase;

  private final int[] writes;

  KeyWriters(Program program) {
    this.program = program;
    var observed = program.observed;
    groupBase = new int[observed.keys() + 1];
    writes = new int[observed.operations()];
    int[] bases = new int[observed.operations() + 1];
    int groups = 0;
    int end = 0;
    for (int key = 0; key < observed.keys(); key++) {
      long before = -1;
      for (long write : writesOf(key)) {
        if (write >>> 32 != before) {
          before = write >>> 32;
          bases[groups++] = end;
        }
        writes[end++] = (int) write;
      }
      groupBase[key + 1] = groups;
    }
    bases[groups] = end;
    writeBase = Arrays.copyOf(bases, groups + 1);
  }

  /** Returns the sorted writes of a key, each packed with its session in the upper 32 bits. */
  private long[] writesOf(int key) {
    var observed = program.observed;
    int from = observed.keyBase()[key];
    int to = observed.keyBase()[key + 1];
    long[] found = new long[to - from];
    int count = 0;
    for (int at = from; at < to; at++) {
      int operation = observed.byKey()[at];
      if (observed.isWrite()[operation] && program.isPlaced[operation]) {
        found[count++] = (long) observed.session()[operation] << 32 | operation;
      }
    }
    long[] sorted = Arrays.copyOf(found, count);
    Arrays.sort(sorted);
    return sorted;
  }

  int firstGroup(int key) {
    return groupBase[key];
  }

  int endGroup(int key) {
    return groupBase[key + 1];
  }

  int session(int group) {
    return program.observed.session()[firstWrite(group)];
  }

  int firstWrite(int group) {
    return writes[writeBase[group]];
  }

  /** The last write of a group up to a place in its session, or -1. */
  int lastUpTo(int group, int place) {
    int low = writeBase[group];
    int high = writeBase[group + 1];
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (program.place[writes[middle]] <= place) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == writeBase[group] ? -1 : writes[low - 1];
  }
}
