package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.phases.CannotDecide;
import dev.ordeal.harness.internal.phases.Resumable;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs every observer before the first action, and then begins the load. This records the data that
 * already exists, and finds a broken observer at once.
 *
 * @param done how many observers have been run
 * @param failures how often the current observer has failed
 * @param since when the current observer first failed
 */
public record Baseline(
    List<ActionKind> kinds,
    List<Declaration> observers,
    Set<Object> existing,
    int done,
    int failures,
    long since,
    long notBefore)
    implements Resumable {
  private static final long IN_FLIGHT = Long.MAX_VALUE;
  private static final long PAUSE = Duration.ofMillis(200).toNanos();
  private static final long RETRY_TIME = Duration.ofSeconds(3).toNanos();
  private static final int ATTEMPTS = 3;

  /** The first calls of an observer load its classes, which takes long on a busy machine. */
  private static final int TIMEOUTS = 10;

  /** Returns the generator for the main phase. */
  public static Generator before(List<ActionKind> kinds, List<Declaration> observers) {
    return new Baseline(kinds, observers, Set.of(), 0, 0, 0, 0);
  }

  @Override
  public Next next(Context context) {
    if (done == observers.size()) {
      return Load.of(kinds, observers, IdSequence.random(context, existing)).next(context);
    }
    if (context.time() < notBefore) {
      return new Pending(notBefore, this);
    }
    var waiting = new Baseline(kinds, observers, existing, done, failures, since, IN_FLIGHT);
    Next next = Generators.once(invocation()).next(context);
    return next instanceof Emit emit ? new Emit(emit.op(), waiting) : next.withRest(any -> this);
  }

  private Op invocation() {
    Op plain = observers.get(done).invocation();
    return done == 0 ? ActionKind.flows(kinds).declaredIn(plain) : plain;
  }

  @Override
  public Generator update(Context context, Op event) {
    if (!event.type().completes() || context.finalPhase().isPresent()) {
      return this;
    }
    Declaration observer = observers.get(done);
    if (event.type() == Op.Type.OK) {
      List<?> items = ObservedIds.items(event.value());
      if (observer.rule() == Rule.ALWAYS && !items.isEmpty()) {
        throw new CannotDecide(
            Gap.Cause.OBSERVER_MISMATCH, observer.violatedInitially(ObservedIds.excerpt(items)));
      }
      var all = new HashSet<>(existing);
      all.addAll(ObservedIds.counts(items).keySet());
      return new Baseline(kinds, observers, all, done + 1, 0, 0, 0);
    }
    if (failures == 1 && context.disturbed() > 0) {
      // Only an observer that fails twice before any fault is known to be broken.
      return new Baseline(kinds, observers, existing, done + 1, 0, 0, 0);
    }
    long first = failures == 0 ? event.time() : since;
    int attempts = event.cause() == FailureCause.NO_RESPONSE ? TIMEOUTS : ATTEMPTS;
    if (failures + 1 >= attempts && event.time() - first >= RETRY_TIME) {
      throw new CannotDecide(
          Gap.Cause.OBSERVER_MISMATCH, observer.neverSucceeded(String.valueOf(event.error())));
    }
    return new Baseline(
        kinds, observers, existing, done, failures + 1, first, event.time() + PAUSE);
  }
}
