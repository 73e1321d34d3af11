package dev.ordeal.nemesis;

import dev.ordeal.nemesis.internal.schedule.FaultOps;
import dev.ordeal.nemesis.internal.schedule.Turns;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The turns of a cycle.
 *
 * @param nodes the names of the cluster's nodes
 * @param ops turns a fault into nemesis ops
 * @param start the time in the cycle at which the schedule starts; earlier turns are left out
 */
record CycleTurns(Cycle cycle, List<String> nodes, Function<Fault, FaultOps> ops, Duration start)
    implements Turns {
  @Override
  public String words() {
    return cycle.what().words();
  }

  /**
   * Only cycles with a fixed rhythm start late, so no turn depends on randomness or on its
   * predecessor.
   */
  @Override
  public long first() {
    long turn = 0;
    while (!start.isZero()
        && span(turn, Optional.empty(), new SplittableRandom(0))
            .filter(span -> span.from().isNegative())
            .isPresent()) {
      turn++;
    }
    return turn;
  }

  @Override
  public FaultOps fault(long turn, RandomGenerator random) {
    return ops.apply(cycle.what().pick(turn, random, nodes));
  }

  @Override
  public Optional<Span> span(long turn, Optional<Span> before, RandomGenerator random) {
    var last = before.map(span -> new Rhythm.Span(span.from().plus(start), span.lasting()));
    return cycle
        .rhythm()
        .span(turn, last, random)
        .map(span -> new Span(span.from().minus(start), span.lasting()));
  }

  @Override
  public Duration during() {
    return cycle.rhythm().during().minus(start);
  }
}
