package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.FinalPhase;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generator.Emit;
import dev.ordeal.harness.generator.Generator.Exhausted;
import dev.ordeal.harness.generator.Generator.Next;
import dev.ordeal.harness.generator.Generator.Pending;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The reads of a check, while a fault is active and the load is paused. The system need not serve
 * them, so they end when one has failed and none has succeeded for a while. Mutable.
 */
final class ReadsUnderFault {
  private static final long IDLE_TIMEOUT = Duration.ofSeconds(3).toNanos();

  private final FinalPhase phase;
  private final Set<Integer> inFlight = new HashSet<>();
  private final SteppedGenerator reads;
  private long lastServed;
  private boolean hasFailed;
  private boolean isOver;

  ReadsUnderFault(Generator reads, History history, long now, Duration limit) {
    this.reads = new SteppedGenerator(reads.onClients());
    this.phase = new FinalPhase(history, now + limit.toNanos());
    this.lastServed = now;
  }

  private Context inPhase(Context context) {
    return new Context(
        context.time(),
        context.processes(),
        context.free(),
        context.seed(),
        context.disturbed(),
        Optional.of(phase),
        Load.UNCHANGED);
  }

  /** Returns the next read, with {@code rest} to follow it, or empty once the reads have ended. */
  Optional<Next> next(Context context, Generator rest) {
    long end = hasFailed ? Math.min(lastServed + IDLE_TIMEOUT, phase.deadline()) : phase.deadline();
    Next next = isOver || context.time() >= end ? new Exhausted() : reads.next(inPhase(context));
    if (next instanceof Emit emit && emit.op().time() <= context.time()) {
      inFlight.add(emit.op().process());
      return Optional.of(new Emit(emit.op(), rest));
    } else if (next instanceof Emit later) {
      return Optional.of(new Pending(Math.min(end, later.op().time()), rest));
    } else if (next instanceof Pending pending) {
      return Optional.of(new Pending(Math.min(end, pending.wake()), rest));
    }
    isOver = true;
    return Optional.empty();
  }

  /** Takes note of an event, and returns whether it is one of the reads. */
  boolean record(Context context, Op event) {
    if (!inFlight.contains(event.process())) {
      return false;
    }
    reads.update(inPhase(context), event);
    lastServed = event.type() == Op.Type.OK ? event.time() : lastServed;
    if (event.type().completes()) {
      inFlight.remove(event.process());
      hasFailed = event.type() != Op.Type.OK;
    }
    return true;
  }
}
