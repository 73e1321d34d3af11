package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.phases.ClientsSucceed;
import dev.ordeal.history.Op;
import java.time.Duration;

/**
 * Delays a schedule of faults until clients succeed. After the first success, it waits for the
 * other main functions, because a cluster may serve reads long before it accepts writes.
 *
 * @param shortest the time after the first success in which clients invoke the other functions
 * @param longest when to stop waiting for those, because some never succeed by design
 * @param firstSuccess in nanoseconds since the trial began; negative before it
 */
public record AfterSuccess(
    Generator schedule, Duration shortest, Duration longest, ClientsSucceed seen, long firstSuccess)
    implements Generator {
  private static final Duration SHORTEST = Duration.ofMillis(500);
  private static final Duration LONGEST = Duration.ofSeconds(15);

  /** Returns a generator that waits for any success. */
  static Generator first(Generator schedule) {
    return of(schedule, Duration.ZERO, Duration.ZERO);
  }

  /** Returns a generator that waits for a success of each main function. */
  static Generator ofMainFunctions(Generator schedule) {
    return of(schedule, SHORTEST, LONGEST);
  }

  /** Returns the rest of that wait, for a run that has had its first success. */
  public static Generator awaitMainFunctions(long now) {
    return new AfterSuccess(
        Generators.nothing(), SHORTEST, LONGEST, ClientsSucceed.NOTHING_SEEN, now);
  }

  private static Generator of(Generator schedule, Duration shortest, Duration longest) {
    return new AfterSuccess(schedule, shortest, longest, ClientsSucceed.NOTHING_SEEN, -1);
  }

  @Override
  public Next next(Context context) {
    if (firstSuccess < 0) {
      return new Pending(Long.MAX_VALUE, this);
    }
    long due = firstSuccess + (seen.isMet() ? shortest : longest).toNanos();
    return context.time() < due ? new Pending(due, this) : schedule.next(context);
  }

  @Override
  public Generator update(Context context, Op event) {
    boolean isFirst = firstSuccess < 0 && event.type() == Op.Type.OK;
    return isFirst && longest.isZero()
        ? schedule
        : new AfterSuccess(
            schedule, shortest, longest, seen.after(event), isFirst ? event.time() : firstSuccess);
  }
}
