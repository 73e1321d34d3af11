package dev.ordeal.checkers.routes;

/** The time between two moments, in nanoseconds since the trial began. */
record Interval(long begin, long end) {
  boolean overlaps(Interval other) {
    return begin <= other.end && other.begin <= end;
  }

  long length() {
    return end - begin;
  }
}
