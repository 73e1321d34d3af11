package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.shared.Declaration;
import dev.ordeal.checkers.actions.internal.shared.Rule;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.Observers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The main phase: actions at their rates, and samples of the invariants that must always hold. */
record Load(Generator schedule, IdSequence ids) implements Generator {
  private static final Duration SAMPLING = Duration.ofMillis(250);

  static Generator of(List<ActionKind> kinds, List<Declaration> observers, IdSequence ids) {
    var parts = new ArrayList<Generator>();
    kinds.forEach(kind -> parts.add(Generators.invoke(kind.name()).repeat().rate(kind.rate())));
    var samples =
        observers.stream()
            .filter(one -> one.rule() == Rule.ALWAYS)
            .map(Declaration::invocation)
            .toList();
    if (!samples.isEmpty()) {
      parts.add(new Sampling(samples, 0, 0));
    }
    return new Load(Generators.any(parts.toArray(Generator[]::new)), ids);
  }

  @Override
  public Next next(Context context) {
    Next next = schedule.next(context);
    return next instanceof Emit emit && !Observers.isObservation(emit.op().f())
        ? new Emit(emit.op().withValue(ids.next()), new Load(emit.rest(), ids.rest()))
        : next.withRest(rest -> new Load(rest, ids));
  }

  @Override
  public Generator update(Context context, Op event) {
    return new Load(schedule.update(context, event), ids);
  }

  /** Runs the observers in turn, so that those that hang occupy only one client. */
  private record Sampling(List<Op> samples, int turn, long notBefore) implements Generator {
    @Override
    public Next next(Context context) {
      if (context.time() < notBefore) {
        return new Pending(notBefore, this);
      }
      Next next = Generators.once(samples.get(turn)).next(context);
      return next instanceof Emit emit
          ? new Emit(emit.op(), new Sampling(samples, turn, Long.MAX_VALUE))
          : next.withRest(any -> this);
    }

    @Override
    public Generator update(Context context, Op event) {
      long due = event.time() + SAMPLING.toNanos() / samples.size();
      return event.type().completes() && Observers.isObservation(event.f())
          ? new Sampling(samples, (turn + 1) % samples.size(), due)
          : this;
    }
  }
}
