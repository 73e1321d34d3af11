package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.events.RunEvent.Watch;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.nemesis.Triggered;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The generator of nemesis operations for a plan that starts on a trigger, such as a log line or a
 * leader change. It waits for the trigger, and then runs the plan.
 *
 * <p>The generator first emits an operation {@code watch}, which completes immediately and makes
 * the nemesis watch for the trigger in the background. An operation {@code hit} records that the
 * trigger fired. For log lines and leaders, the nemesis emits {@code hit}. For a trigger that
 * counts client operations, this generator does the counting and emits {@code hit} itself. The
 * history thus shows when the wait for each trigger began, and whether the trigger fired.
 *
 * @param plan the trigger and the plan
 * @param body returns the schedule of one run of that plan
 * @param place the position in the whole plan
 * @param turn how often the plan has already run to its end
 * @param stage the progress of the current turn
 */
record TriggeredSchedule(
    Triggered plan, Function<Place, Generator> body, Place place, long turn, Stage stage)
    implements Generator {

  /** The progress of a triggered plan. */
  sealed interface Stage {

    /** The {@code watch} operation has not been emitted yet. */
    record New() implements Stage {}

    /** Waiting for the trigger, after {@code seen} matching client operations. */
    record Waiting(long seen) implements Stage {}

    /** A client operation has fired the trigger, and {@code hit} has not been emitted yet. */
    record Seen(Op op) implements Stage {}

    /** The {@code hit} operation is in flight; the trigger fired at {@code time}. */
    record Reporting(long time) implements Stage {}

    /** The triggered plan starts at {@code time}. */
    record Due(long time, @Nullable String node) implements Stage {}

    /** The triggered plan is running. */
    record Active(Generator generator, @Nullable String node) implements Stage {}
  }

  /** Returns a generator that begins to wait when it is first polled. */
  static Generator of(Triggered plan, Function<Place, Generator> body, Place place) {
    return new TriggeredSchedule(plan, body, place, 0, new Stage.New());
  }

  private TriggeredSchedule in(Stage next) {
    return new TriggeredSchedule(plan, body, place, turn, next);
  }

  private InjectionId id() {
    return place.id(plan.trigger().words(), turn);
  }

  @Override
  public Next next(Context context) {
    if (stage instanceof Stage.New) {
      return emitMark(
          new Watch(id(), plan.trigger().words(), plan.plan().text()).op(),
          new Stage.Waiting(0),
          context);
    } else if (stage instanceof Stage.Seen seen) {
      return emitMark(hit(seen.op()), new Stage.Reporting(seen.op().time()), context);
    } else if (stage instanceof Stage.Due due) {
      return due.time() > context.time()
          ? new Pending(due.time(), this)
          : in(new Stage.Active(fresh(), due.node())).next(context);
    } else if (stage instanceof Stage.Active active) {
      return next(active, context);
    }
    return new Pending(Long.MAX_VALUE, this);
  }

  private Generator fresh() {
    var mine = plan.repeats() ? place.awaited() : place;
    return body.apply(mine.at(String.valueOf(turn + 1)));
  }

  private Next emitMark(Op mark, Stage next, Context context) {
    return context.free().contains(Op.NEMESIS)
        ? new Emit(Timetable.due(mark, context.time(), context), in(next))
        : new Pending(Long.MAX_VALUE, this);
  }

  private Op hit(Op cause) {
    return new Hit(id(), Optional.empty(), Notation.print(cause), Optional.empty(), false).op();
  }

  private Next next(Stage.Active active, Context context) {
    Next next = active.generator().next(context.salted(turn));
    if (next instanceof Emit emit) {
      return new Emit(TriggeringNode.in(emit.op(), active.node()), in(with(emit.rest(), active)));
    } else if (next instanceof Pending pending) {
      return new Pending(pending.wake(), in(with(pending.rest(), active)));
    }
    return plan.repeats()
        ? new TriggeredSchedule(plan, body, place, turn + 1, new Stage.New()).next(context)
        : next;
  }

  private static Stage.Active with(Generator rest, Stage.Active active) {
    return new Stage.Active(rest, active.node());
  }

  @Override
  public Generator update(Context context, Op event) {
    if (stage instanceof Stage.Waiting waiting) {
      if (plan.trigger() instanceof Trigger.OnOps ops) {
        return ops.matches(event) ? seen(waiting.seen() + 1, ops, event) : this;
      }
      return isMyHit(event) ? due(event.time(), TriggeringNode.of(event)) : this;
    } else if (stage instanceof Stage.Reporting reporting) {
      return isMyHit(event) ? due(reporting.time(), null) : this;
    } else if (stage instanceof Stage.Active active) {
      Generator updated = active.generator().update(context.salted(turn), event);
      return updated == active.generator() ? this : in(with(updated, active));
    }
    return this;
  }

  private TriggeredSchedule seen(long count, Trigger.OnOps ops, Op event) {
    return in(count < ops.count() ? new Stage.Waiting(count) : new Stage.Seen(event));
  }

  private TriggeredSchedule due(long time, @Nullable String node) {
    return in(new Stage.Due(time + plan.delay().toNanos(), node));
  }

  private boolean isMyHit(Op event) {
    return event.type().completes()
        && EventCodec.decode(event, Hit.class).filter(hit -> hit.id().equals(id())).isPresent();
  }
}
