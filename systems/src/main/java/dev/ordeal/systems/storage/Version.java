package dev.ordeal.systems.storage;

import dev.ordeal.systems.port.Bodies;
import java.util.Comparator;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The version of a block's content in a disk array. No two writes have the same version.
 *
 * @param number one more than the number of the previous version
 * @param by a random tie-breaker chosen by the writer; a counter would restart on a replacement
 *     disk and repeat versions
 */
record Version(long number, long by) implements Comparable<Version> {
  /** The version of a block that was never written. */
  static final Version NONE = new Version(0, 0);

  private static final Comparator<Version> ORDER =
      Comparator.comparingLong(Version::number).thenComparingLong(Version::by);

  Version next(RandomGenerator random) {
    return new Version(number + 1, random.nextLong());
  }

  boolean isAfter(Version other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Version other) {
    return ORDER.compare(this, other);
  }

  /** Reads a version from the {@code number} and {@code by} fields of a message. */
  static Version in(Map<String, @Nullable Object> body) {
    return new Version(Bodies.number(body, "number"), Bodies.number(body, "by"));
  }
}
