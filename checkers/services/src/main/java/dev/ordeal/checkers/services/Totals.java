package dev.ordeal.checkers.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A list of timestamped amounts, such as the updates of a counter. It uses prefix sums to return
 * the total of all amounts up to a given time.
 */
final class Totals {
  private record Entry(long time, long amount) {}

  private final List<Entry> entries = new ArrayList<>();

  /** The prefix sums of the entries, once they are sorted. */
  private long[] sums = {0};

  void add(long time, long amount) {
    entries.add(new Entry(time, amount));
  }

  /** Returns the sum of the amounts before a time. */
  long before(long time) {
    if (sums.length <= entries.size()) {
      settle();
    }
    int low = 0;
    int high = entries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (entries.get(middle).time < time) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return sums[low];
  }

  /** Returns the sum of the amounts at or before a time. */
  long until(long time) {
    return before(time == Long.MAX_VALUE ? time : time + 1);
  }

  private void settle() {
    entries.sort(Comparator.comparingLong(Entry::time));
    sums = new long[entries.size() + 1];
    for (int i = 0; i < entries.size(); i++) {
      sums[i + 1] = sums[i] + entries.get(i).amount;
    }
  }
}
