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
 * @param confirmed the plan text of the faults that have been confirmed
 * @param sequel receives those, and the time at which the part ended
 */
public record Confirmations(
    Generator part, Set<String> confirmed, BiFunction<Set<String>, Long, Generator> sequel)
    implements Generator {
  @Override
  public Next next(Context context) {
    Next next = part.next(context);
    return next instanceof Exhausted
        ? sequel.apply(confirmed, context.time()).next(context)
        : next.withRest(rest -> new Confirmations(rest, confirmed, sequel));
  }

  @Override
  public Generator update(Context context, Op event) {
    Set<String> all = confirmed;
    if (FaultOps.completes(event) && ProbeResult.reportedBy(event).orElse(false)) {
      all = new HashSet<>(confirmed);
      all.add(InjectionId.parse(String.valueOf(FaultOps.id(event))).text());
    }
    return new Confirmations(part.update(context, event), all, sequel);
  }
}
