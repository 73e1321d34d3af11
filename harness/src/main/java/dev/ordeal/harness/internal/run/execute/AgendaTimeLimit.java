package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.timeline.internal.shared.PlanMarks;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generator.Emit;
import dev.ordeal.harness.generator.Generator.Next;
import dev.ordeal.harness.generator.Generator.Pending;
import dev.ordeal.history.Op;
import java.util.Map;

/**
 * A time limit that doubles while a plan has not finished the faults that it announced. Times are
 * in nanoseconds.
 *
 * @param agendas the number of such plans
 */
record AgendaTimeLimit(Generator work, long start, long time, int agendas) implements Generator {
  @Override
  public Next next(Context context) {
    long end = start + (agendas > 0 ? 2 * time : time);
    if (context.time() >= end) {
      return new Exhausted();
    }
    Next next =
        work.next(context).withRest(rest -> new AgendaTimeLimit(rest, start, time, agendas));
    if (next instanceof Pending pending) {
      return new Pending(Math.min(pending.wake(), end), pending.rest());
    }
    return next instanceof Emit emit && emit.op().time() >= end ? new Exhausted() : next;
  }

  @Override
  public Generator update(Context context, Op event) {
    return new AgendaTimeLimit(work.update(context, event), start, time, agendas + opened(event));
  }

  /** Returns 1 if an event opens an agenda, -1 if it closes one, and otherwise 0. */
  static int opened(Op event) {
    if (event.isNemesis()
        && event.type().completes()
        && event.f().equals(PlanMarks.AGENDA)
        && event.value() instanceof Map<?, ?> mark
        && mark.get(PlanMarks.OPEN) instanceof Boolean isOpen) {
      return isOpen ? 1 : -1;
    }
    return 0;
  }
}
