package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generator.Next;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.phases.Pacing;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lowers the default rate to what the application serves, so that an overload does not look like a
 * failure to recover.
 *
 * <p>A slow response doubles the pause between actions, and a prompt one shortens it. A timeout
 * counts only before the first fault, because faults must meet the full load. Slow observations
 * lengthen the pause too, because every action adds a row to them. An application that has rejected
 * every action for a long time gets only a few more.
 *
 * @param shortest the mean pause of the wrapped generator, in nanoseconds
 * @param began when each busy process began its operation
 * @param reads how long the latest two successful observations of each observer took
 * @param served when an action last succeeded
 */
record Pace(
    Generator actions,
    long shortest,
    Control control,
    Map<Integer, Long> began,
    Map<String, List<Long>> reads,
    long served)
    implements Generator {
  /** A third of the default timeout of a request. It is also the longest pause. */
  private static final long SLOW = Duration.ofSeconds(1).toNanos();

  private static final int ACTIONS_PER_OBSERVATION = 10;

  /**
   * Outlasts the outages of medium length, which show what the full load does to a failing link.
   */
  private static final long OUTAGE = Duration.ofSeconds(15).toNanos();

  private static final long PAUSE_IN_OUTAGE = Duration.ofMillis(200).toNanos();

  /**
   * The pause that the responses call for.
   *
   * @param raised when it was last raised; older requests do not show the effect of that
   * @param fastest the lowest latency of a success so far
   */
  record Control(long pause, long raised, long fastest) {
    Control after(long start, Op completion, int clients) {
      long latency = completion.time() - start;
      boolean isOk = completion.type() == Op.Type.OK;
      long best = isOk ? Math.min(fastest, latency) : fastest;
      if (isOk && latency <= Math.max(SLOW, 2 * best)) {
        return new Control(Math.min(pause - pause / 32, 2 * latency), raised, best);
      }
      return start < raised
          ? this
          : new Control(
              Math.min(SLOW, 2 * Math.max(pause, latency / clients)), completion.time(), best);
    }
  }

  static Generator of(ActionKind kind) {
    Generator fixed = Generators.invoke(kind.name()).repeat().rate(kind.rate());
    return kind.isAdaptive()
        ? new Pace(
            fixed,
            Math.round(1e9 / kind.rate()),
            new Control(0, 0, Long.MAX_VALUE),
            Map.of(),
            Map.of(),
            Long.MAX_VALUE)
        : fixed;
  }

  @Override
  public Next next(Context context) {
    long pause = Math.max(shortest, control.pause);
    if (context.time() - OUTAGE > Math.max(served, context.disturbed())) {
      pause = Math.max(pause, PAUSE_IN_OUTAGE);
    }
    for (List<Long> times : reads.values()) {
      pause = Math.max(pause, Math.min(SLOW, Collections.min(times) / ACTIONS_PER_OBSERVATION));
    }
    return actions
        .next(Pacing.slowed(context, (double) shortest / pause))
        .withRest(rest -> new Pace(rest, shortest, control, began, reads, served));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.isNemesis()) {
      return this;
    }
    var busy = new HashMap<>(began);
    Long start = busy.remove(event.process());
    boolean isOk = event.type() == Op.Type.OK;
    Control next = control;
    var times = reads;
    if (!event.type().completes()) {
      busy.put(event.process(), event.time());
    } else if (start == null) {
      return this;
    } else if (!Observers.isObservation(event.f())) {
      boolean counts =
          isOk || (event.cause() == FailureCause.NO_RESPONSE && context.disturbed() == 0);
      next = counts ? control.after(start, event, context.processes().size()) : control;
    } else if (isOk) {
      times = new HashMap<>(reads);
      times.put(
          event.f(),
          List.of(event.time() - start, reads.getOrDefault(event.f(), List.of(0L)).get(0)));
    }
    return new Pace(
        actions.update(context, event),
        shortest,
        next,
        busy,
        times,
        isOk && !Observers.isObservation(event.f()) ? event.time() : served);
  }
}
