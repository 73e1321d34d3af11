package dev.ordeal.checkers.routes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The time between two moments, in nanoseconds since the trial began. */
record Interval(long begin, long end) {
  boolean overlaps(Interval other) {
    return begin <= other.end && other.begin <= end;
  }

  /** Returns the parts of this interval that none of the others covers, in order. */
  List<Interval> without(List<Interval> others) {
    var parts = new ArrayList<Interval>();
    long since = begin;
    for (Interval other :
        others.stream().sorted(Comparator.comparingLong(Interval::begin)).toList()) {
      if (Math.min(other.begin, end) > since) {
        parts.add(new Interval(since, Math.min(other.begin, end)));
      }
      since = Math.max(since, other.end);
    }
    if (end > since) {
      parts.add(new Interval(since, end));
    }
    return parts;
  }

  /** Returns the non-empty parts into which the completions of attempts divide this interval. */
  List<Interval> splitAt(Stream<Attempt> attempts) {
    return without(attempts.map(one -> new Interval(one.end(), one.end())).toList());
  }

  long length() {
    return end - begin;
  }
}
