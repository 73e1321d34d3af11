package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The main phase: actions at their rates, their {@link FollowUps}, samples of the invariants that
 * must always hold, and samples of each effect, view, log and job, which show its {@link Cadence}
 * and its stalls.
 */
record Load(Set<String> roots, Generator schedule, IdSequence ids) implements Generator {
  private static final Duration SAMPLING = Duration.ofMillis(250);

  /** The least pause between the samples of an effect whose cadence is known. */
  private static final Duration WATCHING = Duration.ofSeconds(2);

  /** The pause for each id in such a sample, which bounds the growth of the history. */
  private static final Duration PER_ID = Duration.ofMillis(1);

  private static final Set<Rule> SAMPLED =
      Set.of(Rule.AGREEMENT, Rule.ORDER, Rule.RECURRENCE, Rule.CONTENT);

  static Generator of(List<ActionKind> kinds, List<Declaration> observers, IdSequence ids) {
    var parts = new ArrayList<Generator>();
    var roots = new HashSet<String>();
    for (ActionKind kind : kinds) {
      if (kind.role().isRoot()) {
        roots.add(kind.name());
        parts.add(Pace.of(kind));
      }
    }
    var samples =
        observers.stream()
            .filter(one -> one.rule() == Rule.ALWAYS)
            .map(Declaration::invocation)
            .toList();
    if (!samples.isEmpty()) {
      parts.add(new Sampling(samples, 0, 0));
    }
    observers.stream()
        .filter(one -> one.rule().isRequired() || SAMPLED.contains(one.rule()))
        .forEach(one -> parts.add(new Timing(one, Cadence.UNKNOWN, -1, Long.MAX_VALUE)));
    Flows flows = ActionKind.flows(kinds);
    if (!flows.kinds().isEmpty()) {
      parts.add(FollowUps.of(flows));
    }
    return new Load(roots, Generators.any(parts.toArray(Generator[]::new)), ids);
  }

  @Override
  public Next next(Context context) {
    Next next = schedule.next(context);
    return next instanceof Emit emit && emit.op().value() == null
        ? new Emit(emit.op().withValue(ids.next()), new Load(roots, emit.rest(), ids.rest()))
        : next.withRest(rest -> new Load(roots, rest, ids));
  }

  @Override
  public Generator update(Context context, Op event) {
    // The last poll of a check is also the first sample of the load that follows it.
    if (context.finalPhase().isEmpty()
        || (event.type() == Op.Type.OK && Observers.isObservation(event.f()))) {
      return new Load(roots, schedule.update(context, event), ids);
    }
    // A check between two faults performs actions of its own, with the ids that are next.
    return event.type() == Op.Type.INVOKE
            && roots.contains(event.f())
            && event.value() instanceof Long id
            && id >= ids.next()
        ? new Load(roots, schedule, IdSequence.after(id, ids.existing()))
        : this;
  }

  /**
   * Samples an effect, less often as time passes. A sample waits until most clients are free, but
   * not for long, because a slow system keeps them all busy.
   *
   * @param start when the first action was acknowledged; negative before that
   */
  private record Timing(Declaration effect, Cadence cadence, long start, long notBefore)
      implements Generator {
    @Override
    public Next next(Context context) {
      if (context.time() < notBefore) {
        return new Pending(notBefore, this);
      }
      long overdue = notBefore + WATCHING.toNanos();
      if (context.time() < overdue && 2 * context.free().size() <= context.processes().size()) {
        return new Pending(overdue, this);
      }
      // The earlier time puts it ahead of the actions that wait for a client.
      return Generators.once(effect.invocation()).next(context) instanceof Emit emit
          ? new Emit(
              emit.op().withTime(Math.min(emit.op().time(), overdue)),
              new Timing(effect, cadence, start, Long.MAX_VALUE))
          : new Pending(Long.MAX_VALUE, this);
    }

    @Override
    public Generator update(Context context, Op event) {
      long now = event.time();
      boolean isCause = effect.subject().isEmpty() || event.f().equals(effect.subject());
      if (start < 0 && event.type() == Op.Type.OK && isCause) {
        return new Timing(effect, cadence, now, now);
      }
      if (start < 0 || !event.type().completes() || !event.f().equals(effect.f())) {
        return this;
      }
      Cadence next = cadence.after(effect, event);
      int ids = event.type() == Op.Type.OK ? ObservedIds.items(event.value()).size() : 0;
      long pause =
          next.isKnown()
              ? Math.max(WATCHING.toNanos(), ids * PER_ID.toNanos())
              : Math.max(SAMPLING.toNanos(), (now - start) / 4);
      return new Timing(effect, next, start, now + pause);
    }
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
      return event.type().completes() && samples.get(turn).f().equals(event.f())
          ? new Sampling(samples, (turn + 1) % samples.size(), due)
          : this;
    }
  }
}
