package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.timeline.internal.shared.InjectionId;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generator.Exhausted;
import dev.ordeal.harness.generator.Generator.Next;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Runs a part of a plan, and then a sequel that depends on which faults took effect.
 *
 * @param restarts the plan text of the faults that could undo what earlier ones broke
 * @param confirmed the plan text of the faults that have been confirmed since the last of those
 * @param sequel receives those, and the time at which the part ended
 */
public record Confirmations(
    Generator part,
    Set<String> restarts,
    Set<String> confirmed,
    BiFunction<Set<String>, Long, Generator> sequel)
    implements Generator {
  @Override
  public Next next(Context context) {
    Next next = part.next(context);
    return next instanceof Exhausted
        ? sequel.apply(confirmed, context.time()).next(context)
        : next.withRest(rest -> new Confirmations(rest, restarts, confirmed, sequel));
  }

  @Override
  public Generator update(Context context, Op event) {
    Set<String> all = confirmed;
    if (FaultOps.completes(event) && ProbeResult.reportedBy(event).orElse(false)) {
      String text = InjectionId.parse(String.valueOf(FaultOps.id(event))).text();
      all = new HashSet<>(restarts.contains(text) ? Set.of() : confirmed);
      all.add(text);
    }
    return new Confirmations(part.update(context, event), restarts, all, sequel);
  }
}
