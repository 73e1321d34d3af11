package dev.ordeal.nemesis.internal.schedule;

import java.time.Duration;
import java.util.Optional;

/**
 * How long the cluster of a session takes to replace a leader that has become silent. This class is
 * mutable.
 */
final class FailoverTime {
  /** Election timeouts are commonly chosen at random, up to twice their minimum. */
  private static final int MARGIN = 2;

  private Optional<Duration> longest = Optional.empty();

  /** Records one failover. */
  void record(Duration taken) {
    longest = longest.filter(known -> known.compareTo(taken) > 0).or(() -> Optional.of(taken));
  }

  /** Returns how long to wait for the reaction to a fault that the cluster may also tolerate. */
  Duration reaction(Duration limit) {
    return longest
        .map(known -> known.multipliedBy(MARGIN))
        .filter(enough -> enough.compareTo(limit) < 0)
        .orElse(limit);
  }
}
