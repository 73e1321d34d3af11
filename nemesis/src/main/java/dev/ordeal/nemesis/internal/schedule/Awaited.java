package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A plan that waits for a trigger, in the form that {@link TriggeredSchedule} needs.
 *
 * @param when the trigger as plan text
 * @param ops the client operations to count; empty if the nemesis watches for the trigger
 * @param delay the time from the trigger to the start of the plan
 * @param words the triggered plan as plan text
 * @param generator creates the schedule of the triggered plan for its position in the whole plan
 * @param repeats whether to wait for the trigger again after the plan has ended
 */
public record Awaited(
    String when,
    Optional<Ops> ops,
    Duration delay,
    String words,
    Function<Place, Generator> generator,
    boolean repeats) {

  /** A number of matching client operations to wait for. */
  public record Ops(long count, Predicate<Op> matches) {}
}
