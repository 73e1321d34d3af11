package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Skip;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Cycle;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.NamedPlan;
import dev.ordeal.nemesis.Rhythm.Span;
import dev.ordeal.nemesis.Rolling;
import dev.ordeal.nemesis.internal.catalogue.NamedPlans;
import dev.ordeal.nemesis.internal.schedule.Turn.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a {@code Cycle} plan: one fault at a time, at times that depend only on the seed. A
 * fault that was not confirmed is retried before the next planned one; see {@link Turn}.
 *
 * @param turns the faults and their times
 * @param place the position of the cycle in the whole plan
 * @param turn the current turn; null before the first, and after the last
 * @param id the id of the latest injection; empty before the first
 */
record CycleSteps(CycleTurns turns, Place place, @Nullable Turn turn, InjectionId id)
    implements Steps {
  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  /** Returns a generator whose clock starts when it is first polled. */
  static Generator of(Cycle cycle, Scope scope) {
    if (cycle.what() instanceof Rolling rolling) {
      var listed = new Cycle(new Rolling(scope.listingNodes(rolling.fault())), cycle.rhythm());
      var nodes = scope.eligible(rolling.fault());
      return of(new CycleTurns(listed, nodes, FaultOps::of, Duration.ZERO), scope);
    }
    return of(new CycleTurns(cycle, scope.nodes(), FaultOps::of, Duration.ZERO), scope);
  }

  /**
   * Returns the concurrent schedule of those cycles that a named plan does not leave out, fitted to
   * the nodes.
   *
   * @param start the time in the cycles at which the schedule starts
   */
  static Generator of(NamedPlan plan, List<Cycle> cycles, Duration start, Scope scope) {
    var exempt = scope.resolve(plan.exempt());
    Function<Fault, FaultOps> ops =
        fault -> FaultOps.of(NamedPlans.fitted(fault, exempt, scope.nodes())).exempting(exempt);
    var all = new ArrayList<Generator>();
    for (Cycle cycle : cycles) {
      if (Collections.disjoint(cycle.faults(), plan.without())) {
        var turns = new CycleTurns(cycle, scope.nodes(), ops, start);
        all.add(OwnOps.of(of(turns, scope.at(all.size()))));
      }
    }
    return Generators.any(all.toArray(Generator[]::new));
  }

  private static Generator of(CycleTurns turns, Scope scope) {
    return FaultExecutor.of(new CycleSteps(turns, scope.place(), null, InjectionId.NONE));
  }

  private CycleSteps with(@Nullable Turn next) {
    return new CycleSteps(turns, place, next, id);
  }

  @Override
  public Offer next(long now, Context context) {
    if (turn == null) {
      long first = turns.first();
      return span(first, Optional.empty(), context)
          .filter(any -> id.isEmpty())
          .map(span -> begin(Turn.of(first, span), context))
          .orElseGet(Done::new);
    }
    return switch (turn.stage()) {
      case DUE -> begin(turn, context);
      case INJECTING, ACTIVE -> new Wait(Long.MAX_VALUE);
      case HEALING -> skip(turn, now, context);
    };
  }

  /** Each attempt has its own seed, because the same nodes may again be unaffected. */
  private Offer begin(Turn due, Context context) {
    var fault = turns.fault(due.number(), random(due.number(), 1, context));
    InjectionId attempt = place.id(fault.words(), due.number(), due.tries());
    long salt = fault.words().hashCode() + 2 * due.number() + ((long) due.tries() << 40);
    long draw = new SplittableRandom(context.seed() ^ salt * GOLDEN).nextLong();
    Span span = due.span();
    return new Begin(
        Step.timed(attempt, fault, draw, span.from().toNanos(), span.lasting().toNanos()),
        new CycleSteps(turns, place, due.in(Stage.INJECTING), attempt));
  }

  /** Skips the following turn if it is over before the present one is healed. */
  private Offer skip(Turn healing, long now, Context context) {
    Span following = following(healing, context).orElse(null);
    if (following == null || Turn.end(following).toNanos() > now) {
      return new Wait(following == null ? Long.MAX_VALUE : Turn.end(following).toNanos());
    }
    long number = healing.number() + 1;
    var fault = turns.fault(number, random(number, 1, context));
    return new Mark(
        new Skip(place.id(fault.words(), number), fault.inject()).op(),
        with(Turn.of(number, following).in(Stage.HEALING)));
  }

  private Optional<Span> following(Turn present, Context context) {
    return span(present.number() + 1, Optional.of(present.planned()), context);
  }

  private Optional<Span> span(long which, Optional<Span> before, Context context) {
    return turns.span(which, before, random(which, 2, context));
  }

  private RandomGenerator random(long which, long purpose, Context context) {
    long salt = turns.words().hashCode() * 31L + which * 4 + purpose;
    return new SplittableRandom(context.seed() ^ salt * GOLDEN);
  }

  @Override
  public Steps after(Op event, long now, Context context) {
    if (turn == null) {
      return this;
    } else if (!FaultOps.completes(event)) {
      boolean isHeal = turn.stage() == Stage.ACTIVE && id.equals(EventCodec.id(event));
      return isHeal ? with(turn.in(Stage.HEALING)) : this;
    }
    var elapsed = Duration.ofNanos(now);
    var following = following(turn, context);
    if (turn.stage() == Stage.INJECTING) {
      return with(turn.injected(event, elapsed, following, turns.during()));
    }
    long next = turn.number() + 1;
    return turn.stage() != Stage.HEALING
        ? this
        : with(
            turn.again(event, elapsed, following)
                .filter(this::mayTry)
                .or(() -> following.map(span -> Turn.of(next, span)))
                .orElse(null));
  }

  private boolean mayTry(Turn again) {
    return again.span().from().compareTo(turns.during()) < 0 && again.tries() < place.attempts();
  }

  /** An injection that found no target is retried instead, if there is time for that. */
  @Override
  public boolean heals(Op injection) {
    return turn != null && turn.stage() == Stage.ACTIVE;
  }
}
