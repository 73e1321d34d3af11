package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.phases.ClientsSucceed;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.function.IntFunction;

/**
 * Runs rounds of faults until the trial ends. After each, it waits for each main function, such as
 * read and write, to succeed again. A round receives only the events of the nemesis. All times are
 * nanoseconds since the trial began.
 *
 * @param rounds returns the round with a number, which is counted from 0
 * @param begun the number of rounds that have begun
 * @param clients the successes so far, and those that the current wait still needs
 */
record Sequencer(IntFunction<Round> rounds, int begun, State state, ClientsSucceed clients)
    implements Generator {
  /** A system that does not recover by itself may need a further fault, such as a restart. */
  private static final long TIMEOUT = Duration.ofSeconds(20).toNanos();

  /** The limit of the fault-free time that follows a late recovery. */
  private static final long LONGEST_PAUSE = Duration.ofSeconds(5).toNanos();

  /** The faults that run together, and the least time until the next ones. */
  record Round(Generator faults, Duration length) {}

  sealed interface State {}

  /** The next round begins at this time. */
  private record Due(long time) implements State {}

  /** The faults of a round are being injected and healed. */
  private record Active(Generator faults, long plannedEnd) implements State {}

  /** The faults are healed, and the main functions have not all succeeded since. */
  private record Recovering(long plannedEnd, long timeout) implements State {}

  static Generator of(IntFunction<Round> rounds) {
    return new Sequencer(rounds, 0, new Due(0), ClientsSucceed.NOTHING_SEEN);
  }

  @Override
  public Next next(Context context) {
    long now = context.time();
    if (state instanceof Active active) {
      Next next = active.faults.next(context);
      if (!(next instanceof Exhausted)) {
        return next.withRest(rest -> in(new Active(rest, active.plannedEnd)));
      }
      var waiting = new Recovering(active.plannedEnd, now + TIMEOUT);
      return new Sequencer(rounds, begun, waiting, clients.again()).next(context);
    } else if (state instanceof Recovering recovering) {
      return now >= recovering.timeout || clients.isMet()
          ? in(new Due(nextStart(recovering.plannedEnd, now))).next(context)
          : new Pending(recovering.timeout, this);
    } else if (state instanceof Due due && now < due.time) {
      return new Pending(due.time, this);
    }
    Round round = rounds.apply(begun);
    var active = new Active(round.faults, now + round.length.toNanos());
    return new Sequencer(rounds, begun + 1, active, clients).next(context);
  }

  /**
   * A late recovery postpones the next round by a further half of the delay, in which the system
   * acknowledges new data that the round can cause it to lose.
   */
  private static long nextStart(long plannedEnd, long recovered) {
    long delay = recovered - plannedEnd;
    return delay <= 0 ? plannedEnd : recovered + Math.min(LONGEST_PAUSE, delay / 2);
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.type() == Op.Type.OK) {
      return new Sequencer(rounds, begun, state, clients.succeeded(event));
    } else if (state instanceof Recovering && !event.isNemesis()) {
      return new Sequencer(rounds, begun, state, clients.tried(event.f()));
    }
    return event.isNemesis() && state instanceof Active active
        ? in(new Active(active.faults.update(context, event), active.plannedEnd))
        : this;
  }

  private Sequencer in(State next) {
    return new Sequencer(rounds, begun, next, clients);
  }
}
