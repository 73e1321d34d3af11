package dev.ordeal.nemesis.internal.schedule;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The turns of a cycle: which fault comes in each, and when. */
public interface Turns {

  /**
   * When a fault comes, and for how long.
   *
   * @param from from the beginning of the cycle to the injection
   * @param lasting from the injection to the healing
   */
  record Span(Duration from, Duration lasting) {
    Duration end() {
      return from.plus(lasting);
    }
  }

  /** The faults in words, which salt what is drawn for them. */
  String words();

  /** Returns the number of the first turn. */
  long first();

  /** The fault of a turn, counted from 0. */
  FaultOps fault(long turn, RandomGenerator random);

  /** The span of a turn, after that of the turn before it; none if there are no more. */
  Optional<Span> span(long turn, Optional<Span> before, RandomGenerator random);

  /** From when after the beginning of the cycle no fault begins any more. */
  Duration during();
}
