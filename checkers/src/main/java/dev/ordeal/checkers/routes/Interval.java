package dev.ordeal.checkers.routes;

/** The time between two moments, in nanoseconds since the trial began. */
record Interval(long begin, long end) {
  long length() {
    return end - begin;
  }
}
