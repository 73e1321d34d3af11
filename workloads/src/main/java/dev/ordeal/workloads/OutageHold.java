package dev.ordeal.workloads;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A generator that keeps a lock's holder from releasing while the lock service is down. Such a
 * release is often indeterminate, and would then hide that the restarted service forgot the holder.
 *
 * <p>The service counts as down if it has stopped responding to every other client, and acquires
 * keep failing immediately. A paused or silent service does not prolong a hold.
 *
 * @param turns the generator of all operations
 * @param invoked when the latest acquire of each client began, by slot
 */
record OutageHold(Generator turns, Map<Integer, Long> invoked, Hold hold, Delay delay)
    implements Generator {
  /** A failure that takes less time is a refused or closed connection. */
  private static final Duration IMMEDIATE = Duration.ofMillis(100);

  /** Clients retry far more often, so after this time they must be waiting for the lock again. */
  private static final Duration SILENCE = Duration.ofSeconds(1);

  /** The release must follow the first response, because ops with equal times are concurrent. */
  private static final Duration MARGIN = Duration.ofMillis(20);

  /**
   * What the other clients have observed since a process acquired the lock.
   *
   * @param hasRejected whether the service has rejected one of them. If not, the lock may be a
   *     blocking one, whose clients time out for as long as it is held
   * @param unserved the slots of those that have found the service down since its last response
   */
  private record Hold(int process, boolean hasRejected, Set<Integer> unserved) {
    static final Hold NONE = new Hold(-1, false, Set.of());

    Hold after(Op acquire, int slot) {
      FailureCause cause = acquire.cause();
      if (cause == null) {
        return new Hold(acquire.process(), false, Set.of());
      }
      if (cause.isResponse() || (cause == FailureCause.NO_RESPONSE && !hasRejected)) {
        return new Hold(process, hasRejected || cause == FailureCause.REJECTED, Set.of());
      }
      var more = new HashSet<>(unserved);
      more.add(slot);
      return new Hold(process, hasRejected, more);
    }

    boolean isCutOff(int clients) {
      return process != NONE.process && unserved.size() >= clients - 1;
    }
  }

  /** A process invokes nothing before this time. */
  private record Delay(int process, long until) {
    static final Delay NONE = new Delay(-1, Long.MIN_VALUE);
  }

  static Generator of(Generator turns) {
    return new OutageHold(turns, Map.of(), Hold.NONE, Delay.NONE);
  }

  @Override
  public Next next(Context context) {
    if (context.time() >= delay.until()) {
      return turns.next(context).withRest(this::with);
    }
    Next next = turns.next(occupying(delay.process(), context)).withRest(this::with);
    return next instanceof Pending pending
        ? new Pending(Math.min(pending.wake(), delay.until()), pending.rest())
        : next;
  }

  private static Context occupying(int process, Context context) {
    return new Context(
        context.time(),
        context.processes(),
        context.free().without(process),
        context.seed(),
        context.disturbed(),
        context.finalPhase(),
        context.load());
  }

  @Override
  public Generator update(Context context, Op event) {
    return after(event, context.processes().concurrency()).with(turns.update(context, event));
  }

  private OutageHold after(Op event, int clients) {
    if (!event.f().equals("acquire")) {
      boolean mayRelease = event.type().completes() && event.type() != Op.Type.FAIL;
      return mayRelease && event.process() == hold.process()
          ? new OutageHold(turns, invoked, Hold.NONE, delay)
          : this;
    }
    int slot = event.process() % clients;
    if (event.type() == Op.Type.INVOKE) {
      var more = new HashMap<>(invoked);
      more.put(slot, event.time());
      return new OutageHold(turns, more, hold, delay);
    }
    Hold next = hold.after(event, slot);
    return new OutageHold(turns, invoked, next, delayAfter(event, slot, next, clients));
  }

  private Delay delayAfter(Op acquire, int slot, Hold next, int clients) {
    long now = acquire.time();
    if (next.unserved().isEmpty()) {
      return new Delay(delay.process(), Math.min(delay.until(), now + MARGIN.toNanos()));
    }
    boolean isImmediate = now - invoked.getOrDefault(slot, now) < IMMEDIATE.toNanos();
    return isImmediate && next.isCutOff(clients)
        ? new Delay(next.process(), now + SILENCE.toNanos())
        : delay;
  }

  private OutageHold with(Generator rest) {
    return new OutageHold(rest, invoked, hold, delay);
  }
}
