package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * All attempts, successful or not, by one node to reach one other node through the network under
 * test.
 */
final class Tries {
  /**
   * For the start time of each successful attempt, the latest completion of a success until then.
   */
  private final TreeMap<Long, Long> reached = new TreeMap<>();

  private final List<Attempt> failed = new ArrayList<>();
  private final List<Attempt> all = new ArrayList<>();

  /** Adds an attempt. Attempts must be added in invocation order. */
  void add(Attempt attempt) {
    all.add(attempt);
    if (attempt.isReached()) {
      reached.put(attempt.begin(), Math.max(reachedBefore(attempt.begin()), attempt.end()));
    } else {
      failed.add(attempt);
    }
  }

  /** Returns the latest completion of a success that began at or before a time. */
  long reachedBefore(long time) {
    Map.Entry<Long, Long> last = reached.floorEntry(time);
    return last == null ? Long.MIN_VALUE : last.getValue();
  }

  /**
   * Returns the failures in a stable period, grouped by the last earlier time at which the
   * destination may have been reached. A failure that overlaps a change or a successful attempt
   * proves nothing and is omitted.
   */
  TreeMap<Long, List<Attempt>> silences(Rest rest) {
    var silences = new TreeMap<Long, List<Attempt>>();
    for (Attempt attempt : failed) {
      Budget.spend(1);
      long since = Math.max(rest.begin(), reachedBefore(attempt.end()));
      if (attempt.begin() >= since && attempt.end() <= rest.end()) {
        silences.computeIfAbsent(since, any -> new ArrayList<>()).add(attempt);
      }
    }
    return silences;
  }

  /** Returns the completion of the first success that began after a time, or never. */
  long reachedAfter(long time) {
    Map.Entry<Long, Long> next = reached.higherEntry(time);
    return next == null ? Long.MAX_VALUE : next.getValue();
  }

  /** Returns the intervals from an attempt to the next success, or else to the end of the run. */
  List<Interval> outages(Interval run) {
    Budget.spend(all.size());
    var outages = new ArrayList<Interval>();
    int next = 0;
    for (Interval gap : run.splitAt(all.stream().filter(Attempt::isReached))) {
      while (next < all.size() && all.get(next).begin() < gap.begin()) {
        next++;
      }
      if (next < all.size() && all.get(next).begin() < gap.end()) {
        outages.add(new Interval(all.get(next).begin(), gap.end()));
      }
    }
    return outages;
  }

  List<Attempt> all() {
    return all;
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  /** Returns the attempts that lie within a stable period. */
  List<Attempt> inside(Rest rest) {
    Budget.spend(all.size());
    return all.stream()
        .filter(one -> one.begin() >= rest.begin() && one.end() <= rest.end())
        .toList();
  }

  /** Returns the longest time in an interval for which one attempt was in flight. */
  long longestWait(long begin, long end) {
    Budget.spend(all.size());
    return all.stream()
        .mapToLong(one -> Math.min(one.end(), end) - Math.max(one.begin(), begin))
        .reduce(0, Math::max);
  }
}
