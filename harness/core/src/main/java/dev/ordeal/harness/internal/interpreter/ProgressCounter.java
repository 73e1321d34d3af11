package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts the recorded events. One thread writes the counts, and any thread may read them. */
final class ProgressCounter {
  private final AtomicLongArray byType = new AtomicLongArray(Type.values().length);
  private final AtomicLong faults = new AtomicLong();
  private final AtomicLong time = new AtomicLong();

  void count(Op op) {
    // Observers bypass the faults, so their successes would make a dead system look healthy.
    if (!op.isNemesis() && !Observers.isObservation(op.f())) {
      int type = op.type().ordinal();
      byType.lazySet(type, byType.getPlain(type) + 1);
    } else if (op.isNemesis() && op.type() == Type.INVOKE) {
      faults.lazySet(faults.getPlain() + 1);
    }
    time.lazySet(op.time());
  }

  Progress progress() {
    return new Progress(
        time.get(), of(Type.INVOKE), of(Type.OK), of(Type.FAIL), of(Type.INFO), faults.get());
  }

  private long of(Type type) {
    return byType.get(type.ordinal());
  }
}
