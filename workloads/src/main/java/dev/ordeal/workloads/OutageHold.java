package dev.ordeal.workloads;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.FinalPhase;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A generator that keeps a lock's holder from releasing while a fault has taken the lock service
 * down. Such a release is often indeterminate, and would then hide that the restarted service
 * forgot the holder.
 *
 * @param turns the generator of all operations
 * @param grant the latest successful acquire, unless the lock may have been released since
 * @param former the delay of a process that still held the lock when another acquired it
 */
record OutageHold(Generator turns, LockAvailability service, @Nullable Op grant, Delay former)
    implements Generator {
  /** A former holder waits this long after the grant, because ops at one time are concurrent. */
  private static final Duration MARGIN = Duration.ofMillis(20);

  /** The longest delay after the final heal, which counts against the recovery time. */
  private static final Duration LONGEST_FINAL_DELAY = Duration.ofSeconds(1);

  /** A process invokes nothing before this time. */
  private record Delay(int process, long until) {
    static final Delay NONE = new Delay(0, Long.MIN_VALUE);
  }

  /** Returns {@code turns} with this delay. A final phase continues from its history. */
  static Generator during(Generator turns) {
    return context -> {
      var state = new OutageHold(turns, LockAvailability.UNKNOWN, null, Delay.NONE);
      boolean isBeforeFaults = true;
      for (Op op : context.finalPhase().map(FinalPhase::history).orElse(History.of(List.of()))) {
        if (!op.isNemesis()) {
          state = state.after(op, context.processes().concurrency(), isBeforeFaults);
        } else if (!EventCodec.isMark(op.f())) {
          isBeforeFaults = false;
        }
      }
      return state.next(context);
    };
  }

  @Override
  public Next next(Context context) {
    Delay delay = context.time() < former.until() ? former : delayOfHolder(context);
    if (context.disturbed() == 0 || context.time() >= delay.until()) {
      return turns.next(context).withRest(this::with);
    }
    var others =
        new Context(
            context.time(),
            context.processes(),
            context.free().without(delay.process()),
            context.seed(),
            context.disturbed(),
            context.finalPhase(),
            context.load());
    Next next = turns.next(others).withRest(this::with);
    return next instanceof Pending pending
        ? new Pending(Math.min(pending.wake(), delay.until()), pending.rest())
        : next;
  }

  private Delay delayOfHolder(Context context) {
    long disturbed = context.disturbed();
    if (grant == null || disturbed < grant.time()) {
      return Delay.NONE;
    }
    long until =
        service.downUntil(context.time(), disturbed, context.processes().concurrency() - 1);
    long latest =
        context.finalPhase().isPresent() ? disturbed + LONGEST_FINAL_DELAY.toNanos() : until;
    return new Delay(grant.process(), Math.min(until, latest));
  }

  @Override
  public Generator update(Context context, Op event) {
    return after(event, context.processes().concurrency(), context.disturbed() == 0)
        .with(turns.update(context, event));
  }

  private OutageHold after(Op event, int clients, boolean isBeforeFaults) {
    if (!event.type().completes()) {
      return this;
    }
    if (event.f().equals("acquire")) {
      var seen = service.after(event, event.process() % clients, isBeforeFaults && grant != null);
      if (event.type() != Op.Type.OK) {
        return new OutageHold(turns, seen, grant, former);
      }
      long until = event.time() + MARGIN.toNanos();
      return new OutageHold(
          turns, seen, event, grant == null ? former : new Delay(grant.process(), until));
    }
    boolean mayRelease =
        grant != null && event.process() == grant.process() && event.type() != Op.Type.FAIL;
    return mayRelease ? new OutageHold(turns, service, null, former) : this;
  }

  private OutageHold with(Generator rest) {
    return new OutageHold(rest, service, grant, former);
  }
}
