package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;

/**
 * The generator of nemesis operations for a {@code Swizzle} plan, which in each round applies a
 * fault to nodes one by one and then heals them in a different order. If no fault of a round was
 * confirmed, the next round starts early, without waiting for the end of the period.
 *
 * @param steps the remaining operations
 * @param length the number of operations in a round
 * @param completed the number of operations that have completed
 * @param hasConfirmed whether a fault of this round was confirmed
 * @param hasMissed whether a fault of this round was reported as not confirmed
 */
public record SwizzleSchedule(
    Timetable.Timed steps, int length, long completed, boolean hasConfirmed, boolean hasMissed)
    implements Generator {

  /** Returns a generator whose clock starts when it is first polled. */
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
                    (Timetable.Timed) rest, length, completed, hasConfirmed, hasMissed));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (!FaultOps.completes(event)) {
      return this;
    }
    var told = ProbeResult.reportedBy(event);
    boolean confirmed = hasConfirmed || told.orElse(false);
    boolean missed = hasMissed || !told.orElse(true);
    if ((completed + 1) % length != 0) {
      return new SwizzleSchedule(steps, length, completed + 1, confirmed, missed);
    }
    long soon = event.time() + Turn.CALM.toNanos();
    var next =
        missed && !confirmed && steps.n() == completed + 1
            ? steps.from(soon, context.seed())
            : steps;
    return new SwizzleSchedule(next, length, completed + 1, false, false);
  }
}
