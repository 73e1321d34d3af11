package dev.ordeal.workloads;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.phases.Contexts;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A generator that delays the release of a lock until the service rejects other clients, if the
 * nemesis has acted during the hold. A release during an outage is often indeterminate, and would
 * hide that the restarted service forgot the holder.
 *
 * <p>After a crash, the rejections must last for a {@link CrashHold}. A lock whose {@code acquire}
 * blocks rejects no client, so it is held for that time after the restart, and is not delayed by
 * other faults. The checker does not rely on this class: it reports each crash whose effect on a
 * hold went unseen.
 *
 * <p>If the load ends during the first hold across a crash, no second crash can confirm the
 * handover. Only the length of the hold can then show that the release, and not the end of a grace
 * period, has let a blocked client in. So the holder uses all the time that the wind-down has.
 *
 * @param turns the generator of all operations
 * @param isWindingDown whether {@code turns} is the {@link WindDown}
 * @param grant the latest successful acquire, unless the lock may have been released since
 * @param lastRejection when an acquire was last rejected; {@link #NEVER} if none is expected
 * @param acquires the invocation time of each acquire in flight, by process
 * @param delayed the release that is due, but has not been invoked
 */
record ReleaseGate(
    Generator turns,
    boolean isWindingDown,
    @Nullable Op grant,
    long lastRejection,
    Map<Integer, Long> acquires,
    @Nullable DelayedRelease delayed,
    CrashWatch crashes)
    implements Generator {
  private static final long NEVER = Long.MIN_VALUE;

  /** The part of the recovery time that a holder leaves to the other clients. */
  private static final long RESERVE = Duration.ofSeconds(1).toNanos();

  /** Returns {@code turns} with these delays. A final phase continues from its history. */
  static Generator during(Generator turns) {
    return of(turns, false);
  }

  /** Returns the {@link WindDown} with these delays. */
  static Generator windDown() {
    return of(WindDown.afterLoad(), true);
  }

  private static Generator of(Generator turns, boolean isWindingDown) {
    return context -> {
      var state =
          new ReleaseGate(turns, isWindingDown, null, NEVER, Map.of(), null, CrashWatch.START);
      for (Op op : Locks.earlierHistory(context)) {
        state = state.after(op);
      }
      return state.next(context);
    };
  }

  @Override
  public Next next(Context context) {
    OptionalInt challenger = challenger(context);
    if (challenger.isPresent()) {
      Op release = LockClient.nonHolderRelease(challenger.getAsInt(), null);
      return new Emit(release.withProcess(challenger.getAsInt()).withTime(context.time()), this);
    }
    if (delayed != null && context.time() < opensAt(delayed, context)) {
      Next next = turns.next(without(delayed.process(), context)).withRest(this::with);
      return next instanceof Pending pending
          ? new Pending(Math.min(pending.wake(), opensAt(delayed, context)), pending.rest())
          : next;
    }
    Next next = turns.next(context);
    if (next instanceof Emit emit && needsDelay(emit.op().process(), context)) {
      return new Pending(
          context.time(), with(DelayedRelease.of(emit.op().process(), context.time())));
    } else if (next instanceof Emit emit && endsHoldAcrossCrash(emit.op().process())) {
      long until = context.time() + crashes.hold().planned();
      var handover =
          new Handover(emit.rest(), emit.op().process(), crashes.rejected(), false, until);
      return new Emit(emit.op(), with(handover));
    }
    return next.withRest(this::with);
  }

  /**
   * A restarted service may keep clients out without knowing the holder, until anyone releases the
   * lock. So another client tries that: one at the restart, before it blocks, and one that the
   * service has rejected. It cannot if a release needs data from a grant.
   */
  private OptionalInt challenger(Context context) {
    if (grant == null
        || grant.value() != null
        || !crashes.hasMetHolder()
        || crashes.released() >= 0
        || !crashes.outages().active().isEmpty()) {
      return OptionalInt.empty();
    }
    boolean isServing = lastRejection > crashes.outages().changed();
    return context.free().without(grant.process()).stream()
        .filter(process ->
            crashes.challenges() == 0
                || (crashes.challenges() == 1 && isServing && process == crashes.rejected()))
        .findFirst();
  }

  private boolean endsHoldAcrossCrash(int process) {
    return grant != null && grant.process() == process && crashes.hasMetHolder();
  }

  private boolean needsDelay(int process, Context context) {
    return grant != null
        && grant.process() == process
        && (crashes.hasMetHolder()
            || (grant.time() <= context.disturbed() && lastRejection != NEVER))
        && (delayed == null || delayed.process() != process);
  }

  /** Returns when a release may be invoked, unless another event occurs. */
  private long opensAt(DelayedRelease release, Context context) {
    if (!isOfHolder(release)) {
      return release.earliest();
    }
    long latest =
        context
            .finalPhase()
            .map(phase -> phase.deadline() - RESERVE)
            .orElse(context.disturbed() + Thresholds.LONGEST_TIMEOUT.toNanos());
    // Blocked clients do not show when the service is back, and another fault may hit the holder.
    boolean isUncertain = lastRejection == NEVER || !crashes.outages().others().isEmpty();
    long hold = crashes.hold().length(isUncertain, context.finalPhase().isPresent());
    if (lastRejection == NEVER) {
      long due = Math.max(release.due(), crashes.lastTrouble()) + hold;
      if (isWindingDown && crashes.hold().isFirst()) {
        // A usual hold lasts for many handovers, so the blocked clients still get their turns.
        due = Math.max(due, latest + RESERVE - crashes.hold().usual());
      }
      return crashes.outages().active().isEmpty() ? Math.min(latest, due) : latest;
    }
    // A fault that is being injected may take effect at any moment, but a restart can take long.
    boolean isNemesisBusy = context.disturbed() == context.time();
    boolean isRecent =
        isNemesisBusy
            ? lastRejection - Locks.LONG_HOLD.toNanos() >= release.first()
            : lastRejection >= context.disturbed();
    boolean isConfirmed =
        release.isConfirmedBy(lastRejection, crashes.hasMetHolder() ? hold : 0, acquires.values());
    return isRecent && isConfirmed ? lastRejection : latest;
  }

  private static Context without(int process, Context context) {
    return Contexts.withFree(context, context.free().without(process));
  }

  @Override
  public Generator update(Context context, Op event) {
    return after(event).with(event.isNemesis() ? turns : turns.update(context, event));
  }

  private ReleaseGate after(Op event) {
    if (event.isNemesis()) {
      return afterNemesis(event);
    } else if (event.f().equals("acquire")) {
      return afterAcquire(event);
    } else if (!event.type().completes()) {
      CrashWatch next = LockClient.isMarked(event) ? crashes.afterChallenge() : crashes;
      boolean isDelayed = delayed != null && delayed.process() == event.process();
      boolean isOfHolder = grant != null && grant.process() == event.process();
      return new ReleaseGate(
          turns,
          isWindingDown,
          grant,
          lastRejection,
          acquires,
          isDelayed ? null : delayed,
          isOfHolder ? next.afterRelease(event.time()) : next);
    } else if (grant == null
        || event.process() != grant.process()
        || event.type() == Op.Type.FAIL) {
      return this;
    }
    // Without a rejection in a long hold, earlier ones had another reason, such as an election.
    boolean blocks =
        event.type() == Op.Type.OK
            && lastRejection < grant.time()
            && event.time() - grant.time() >= Locks.LONG_HOLD.toNanos();
    return new ReleaseGate(
        turns, isWindingDown, null, blocks ? NEVER : lastRejection, acquires, delayed, crashes);
  }

  /** A crash or a restart begins the wait again. */
  private ReleaseGate afterNemesis(Op event) {
    CrashWatch next = crashes.afterNemesis(event);
    DelayedRelease release = delayed;
    if (release != null && isOfHolder(release) && next.outages().changed() == event.time()) {
      release = DelayedRelease.of(release.process(), event.time());
    }
    return new ReleaseGate(turns, isWindingDown, grant, lastRejection, acquires, release, next);
  }

  private ReleaseGate afterAcquire(Op event) {
    long now = event.time();
    var open = new HashMap<>(acquires);
    if (!event.type().completes()) {
      open.put(event.process(), now);
      return new ReleaseGate(turns, isWindingDown, grant, lastRejection, open, delayed, crashes);
    }
    open.remove(event.process());
    long invoked = acquires.getOrDefault(event.process(), now);
    boolean isRejected = event.cause() == FailureCause.REJECTED;
    DelayedRelease release = delayed;
    if (release != null && event.type() == Op.Type.OK) {
      release = release.afterGrant(now);
    } else if (release != null && isRejected) {
      release = release.afterRejection(invoked, now, lastRejection);
    } else if (release != null && event.type() == Op.Type.INFO && isOfHolder(release)) {
      release = release.afterIndeterminate(invoked, now);
    }
    Op latest = event.type() == Op.Type.OK ? event : grant;
    return new ReleaseGate(
        turns,
        isWindingDown,
        latest,
        isRejected ? now : lastRejection,
        open,
        release,
        crashes.afterAcquire(invoked, event));
  }

  /** Returns false once the lock has been granted to another process. */
  private boolean isOfHolder(DelayedRelease release) {
    return grant != null && grant.process() == release.process();
  }

  private ReleaseGate with(DelayedRelease release) {
    return new ReleaseGate(turns, isWindingDown, grant, lastRejection, acquires, release, crashes);
  }

  private ReleaseGate with(Generator rest) {
    return new ReleaseGate(rest, isWindingDown, grant, lastRejection, acquires, delayed, crashes);
  }
}
