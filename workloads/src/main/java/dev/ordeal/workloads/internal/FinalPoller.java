package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.FinalPhase;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.phases.Extensible;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The generator of the final phase. It performs the operations that a {@link Goal} has due, until
 * the goal is reached or the deadline has passed.
 *
 * @param inFlight the invocation of each busy process
 */
record FinalPoller(Goal goal, Schedule schedule, Map<Integer, Op> inFlight) implements Extensible {
  /** For a final generator that runs outside a trial. */
  private static final FinalHeal DEFAULTS = new FinalHeal(List.of("any"), Duration.ofSeconds(20));

  static FinalPoller begin(Goal.Factory factory, Context context) {
    History history = context.finalPhase().map(FinalPhase::history).orElse(History.of(List.of()));
    var window =
        FinalWindow.from(
            FinalHeal.in(history).orElse(DEFAULTS),
            FinalHeal.position(history).orElse(-1),
            context.time());
    var schedule = current(new Schedule(window, context.processes().concurrency()), context);
    return new FinalPoller(factory.create(history, schedule), schedule, Map.of());
  }

  private static Schedule current(Schedule old, Context context) {
    return context
        .finalPhase()
        .map(phase -> new Schedule(old.window().until(phase.deadline(), false), old.clients()))
        .orElse(old);
  }

  @Override
  public Next next(Context context) {
    long now = context.time();
    Schedule timing = current(schedule, context);
    Goal planned = goal.at(context, timing);
    long end = planned.end(timing.window());
    if (planned.isReached(context, timing)) {
      return new Exhausted();
    } else if (now >= end) {
      long latest = planned.awaitsResultsUntil(timing.window());
      return now < latest && !inFlight.isEmpty()
          ? new Pending(latest, new FinalPoller(planned, timing, inFlight))
          : new Exhausted();
    }
    Goal.Step step = planned.due(context, timing).orElse(null);
    if (step == null) {
      long wake = planned.alarms().filter(at -> at > now).reduce(end, Math::min);
      return new Pending(wake, new FinalPoller(planned, timing, inFlight));
    }
    Op op = step.op().withProcess(step.process()).withTime(now);
    var more = new HashMap<>(inFlight);
    more.put(step.process(), op);
    return new Emit(op, new FinalPoller(step.rest(), timing, more));
  }

  @Override
  public Generator update(Context context, Op event) {
    Op invocation = inFlight.get(event.process());
    if (invocation == null) {
      return this;
    }
    var busy = new HashMap<>(inFlight);
    if (!event.type().completes()) {
      busy.put(event.process(), invocation.withIndex(event.index()));
      return new FinalPoller(goal, schedule, busy);
    }
    busy.remove(event.process());
    return new FinalPoller(goal.after(invocation, event, schedule), schedule, busy);
  }

  @Override
  public long stuckAt() {
    return goal.stuckAt(schedule.window());
  }

  @Override
  public boolean isReached(Context context) {
    return goal.isReached(context, schedule);
  }

  @Override
  public Extensible inFull() {
    return new FinalPoller(goal.inFull(), schedule, inFlight);
  }
}
