package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;

/**
 * Emits nemesis operations whose times are known in advance.
 *
 * @param ops the operations, with their times in nanoseconds since the start
 * @param begunAt the time of the first call of {@link #next}, or -1 before it
 * @param done the number of operations that have been emitted
 */
public record Timetable(List<Op> ops, long begunAt, int done) implements Generator {
  static Generator of(List<Op> ops) {
    return new Timetable(ops, -1, 0);
  }

  /** Returns a nemesis op that was planned for this time, with its lateness if it has any. */
  public static Op due(Op op, long time, Context context) {
    return EventCodec.withLateness(
        op.withProcess(Op.NEMESIS).withTime(time), Duration.ofNanos(context.time() - time));
  }

  @Override
  public Next next(Context context) {
    if (done == ops.size()) {
      return new Exhausted();
    }
    long begun = begunAt < 0 ? context.time() : begunAt;
    var waiting = new Timetable(ops, begun, done);
    long due = begun + ops.get(done).time();
    if (due > context.time()) {
      return new Pending(due, waiting);
    }
    return context.free().contains(Op.NEMESIS)
        ? new Emit(due(ops.get(done), due, context), new Timetable(ops, begun, done + 1))
        : new Pending(Long.MAX_VALUE, waiting);
  }
}
