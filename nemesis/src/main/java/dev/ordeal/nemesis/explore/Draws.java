package dev.ordeal.nemesis.explore;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Random choices that are the same in every JVM. */
final class Draws {
  private static final long MILLISECOND = 1_000_000;

  private final SplittableRandom random;

  Draws(long seed) {
    random = new SplittableRandom(seed);
  }

  RandomGenerator generator() {
    return random;
  }

  /** Returns a seed of at most ten digits, which is easy to copy. */
  long seed() {
    return random.nextLong(10_000_000_000L);
  }

  boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  double between(double least, double most) {
    return least + random.nextDouble() * (most - least);
  }

  /** Returns a number for which each order of magnitude in the range is equally likely. */
  double magnitude(double least, double most) {
    return least * StrictMath.pow(Math.max(1, most / least), random.nextDouble());
  }

  /**
   * Returns the size of something whose cost grows with its size. Small sizes are more likely than
   * with {@link #magnitude}, so that the largest ones do not take nearly all of the time.
   */
  double size(double least, double most) {
    double root = between(1 / StrictMath.sqrt(most), 1 / StrictMath.sqrt(least));
    return 1 / (root * root);
  }

  double exponential(double mean) {
    return -mean * StrictMath.log(1 - random.nextDouble());
  }

  <T> T one(List<T> values) {
    return values.get(below(values.size()));
  }

  /** Returns at most {@code count} of the values, in their original order. */
  <T> List<T> some(List<T> values, int count) {
    var kept = new ArrayList<>(values);
    while (kept.size() > count) {
      kept.remove(below(kept.size()));
    }
    return kept;
  }

  /** Returns the values in a random order. */
  <T> List<T> shuffled(List<T> values) {
    var left = new ArrayList<>(values);
    return values.stream().map(any -> left.remove(below(left.size()))).toList();
  }

  /** Converts seconds to a duration of whole milliseconds, and of at least one. */
  static Duration millis(double seconds) {
    return Duration.ofMillis(Math.max(1, Math.round(seconds * 1e9 / MILLISECOND)));
  }

  static double seconds(Duration time) {
    return time.toNanos() / 1e9;
  }

  /** Rounds a positive number to two significant digits. */
  static double rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(2)).doubleValue();
  }
}
