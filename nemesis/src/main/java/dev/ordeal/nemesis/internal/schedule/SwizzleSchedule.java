package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;

/**
 * The rounds of a swizzle. After one in which nothing bit the next comes soon, and not only when
 * its period is over.
 *
 * @param steps what is still to come
 * @param length how many ops a round has
 * @param completed how many ops have completed
 * @param hasBitten whether something in this round did
 * @param hasMissed whether something in this round did not
 */
public record SwizzleSchedule(
    Timetable.Timed steps, int length, long completed, boolean hasBitten, boolean hasMissed)
    implements Generator {

  /** Begins when it is first asked. */
  public static Generator of(Swizzled swizzle, Place place) {
    var table = new SwizzleTimetable(swizzle, place);
    var steps = new Timetable.Timed(table, Timetable.Timed.NOT_BEGUN, 0);
    return new SwizzleSchedule(steps, 2 * table.size(), 0, false, false);
  }

  @Override
  public Next next(Context context) {
    return steps
        .next(context)
        .withRest(
            rest ->
                new SwizzleSchedule(
                    (Timetable.Timed) rest, length, completed, hasBitten, hasMissed));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (!FaultOps.completes(event)) {
      return this;
    }
    var told = ProbeResult.told(event);
    boolean bitten = hasBitten || told.orElse(false);
    boolean missed = hasMissed || !told.orElse(true);
    if ((completed + 1) % length != 0) {
      return new SwizzleSchedule(steps, length, completed + 1, bitten, missed);
    }
    long soon = event.time() + Turn.CALM.toNanos();
    var next =
        missed && !bitten && steps.n() == completed + 1 ? steps.from(soon, context.seed()) : steps;
    return new SwizzleSchedule(next, length, completed + 1, false, false);
  }
}
