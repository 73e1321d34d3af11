package dev.ordeal.nemesis.internal.schedule;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Determines which fault a {@code Cycle} plan injects in each turn, and when. A turn is one
 * injection and its heal.
 */
public interface Turns {

  /**
   * The time span of one fault.
   *
   * @param from the time from the start of the cycle to the injection
   * @param lasting the time from the injection to the heal
   */
  record Span(Duration from, Duration lasting) {
    Duration end() {
      return from.plus(lasting);
    }
  }

  /** Returns the faults as plan text, which salts the seed of their random choices. */
  String words();

  /** Returns the number of the first turn. */
  long first();

  /** Returns the fault of a turn. Turns are numbered from 0. */
  FaultOps fault(long turn, RandomGenerator random);

  /** Returns the span of a turn, given the previous span, or empty if there are no more turns. */
  Optional<Span> span(long turn, Optional<Span> before, RandomGenerator random);

  /** Returns the time after the start of the cycle from which no more faults are injected. */
  Duration during();
}
