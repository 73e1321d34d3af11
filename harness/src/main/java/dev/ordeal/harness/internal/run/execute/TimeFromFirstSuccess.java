package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.Observers;
import java.time.Duration;

/**
 * A generator that limits the duration of a trial's main phase. The time limit restarts at the
 * first successful operation, so that a system that starts slowly does not use up the time meant
 * for faults. If no operation succeeds, the limit counts from the start of the trial.
 */
record TimeFromFirstSuccess(Generator work, Duration time, int agendas) implements Generator {
  TimeFromFirstSuccess(Generator work, Duration time) {
    this(work, time, 0);
  }

  @Override
  public Next next(Context context) {
    long end = time.toNanos();
    if (context.time() >= end) {
      return new Exhausted();
    }
    Next next = work.next(context).withRest(rest -> new TimeFromFirstSuccess(rest, time, agendas));
    if (next instanceof Pending pending) {
      return new Pending(Math.min(pending.wake(), end), pending.rest());
    }
    return next instanceof Emit emit && emit.op().time() >= end ? new Pending(end, this) : next;
  }

  @Override
  public Generator update(Context context, Op event) {
    Generator updated = work.update(context, event);
    return event.type() == Op.Type.OK && !Observers.isObservation(event.f())
        ? new AgendaTimeLimit(updated, context.time(), time.toNanos(), agendas)
        : new TimeFromFirstSuccess(updated, time, agendas + AgendaTimeLimit.opened(event));
  }
}
