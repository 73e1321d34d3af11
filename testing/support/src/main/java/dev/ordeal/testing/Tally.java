package dev.ordeal.testing;

import java.util.stream.Stream;

/**
 * The results of the tests that ran in a period.
 *
 * @param passed the number of tests that passed
 * @param failed the number of tests, and of classes outside their tests, that failed
 * @param start when the first test began, in milliseconds since the epoch
 * @param end when the last test ended
 */
record Tally(long passed, long failed, long start, long end) {
  /** The extension of the files that hold such lines. */
  static final String FILES = ".tally";

  static Tally parse(String line) {
    long[] fields = Stream.of(line.split("\t")).mapToLong(Long::parseLong).toArray();
    return new Tally(fields[0], fields[1], fields[2], fields[3]);
  }

  String line() {
    return passed + "\t" + failed + "\t" + start + "\t" + end;
  }

  Tally plus(Tally other) {
    return new Tally(
        passed + other.passed,
        failed + other.failed,
        Math.min(start, other.start),
        Math.max(end, other.end));
  }

  long seconds() {
    return Math.round((end - start) / 1000.0);
  }
}
