package dev.ordeal.workloads;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;

/**
 * Follows the crashes and the handovers of a lock for its {@link ReleaseGate}. Times are in
 * nanoseconds, or -1 if the event has not occurred.
 *
 * @param granted when the lock was last granted
 * @param released when its holder last invoked a release since then
 * @param unavailable when an acquire last failed at once for lack of a service
 * @param challenges how many releases non-holders have invoked since the last crash or restart
 * @param rejected the process whose acquire was rejected last
 * @param isDisturbed whether the nemesis has acted
 */
record CrashWatch(
    Outages outages,
    CrashHold hold,
    long granted,
    long released,
    long unavailable,
    int challenges,
    int rejected,
    boolean isDisturbed) {
  static final CrashWatch START =
      new CrashWatch(Outages.NONE, CrashHold.FIRST, -1, -1, -1, 0, -1, false);

  /** Returns whether a crash has met the latest grant. */
  boolean hasMetHolder() {
    return granted >= 0 && granted <= outages.crashed();
  }

  /** Returns when a crash, a restart or an outage was last seen. */
  long lastTrouble() {
    return Math.max(outages.changed(), unavailable);
  }

  CrashWatch afterNemesis(Op event) {
    if (EventCodec.isMark(event.f())) {
      return this;
    }
    CrashHold next =
        FaultTraits.isCrash(event) && !event.type().completes()
            ? hold.afterCrash(event.time() - outages.changed())
            : hold;
    Outages now = outages.after(event);
    int since = now.changed() == outages.changed() ? challenges : 0;
    return new CrashWatch(now, next, granted, released, unavailable, since, rejected, true);
  }

  CrashWatch afterRelease(long invoked) {
    return new CrashWatch(
        outages, hold, granted, invoked, unavailable, challenges, rejected, isDisturbed);
  }

  CrashWatch afterChallenge() {
    return new CrashWatch(
        outages, hold, granted, released, unavailable, challenges + 1, rejected, isDisturbed);
  }

  /** Returns the state after the completion of an acquire. */
  CrashWatch afterAcquire(long invoked, Op completion) {
    long now = completion.time();
    if (completion.type() == Op.Type.OK) {
      return new CrashWatch(
          outages,
          holdAfterGrant(invoked, now),
          now,
          -1,
          unavailable,
          challenges,
          rejected,
          isDisturbed);
    }
    // A slow error may be the timeout of a client that waited for the lock.
    boolean isUnavailable =
        completion.cause() == FailureCause.NOT_SENT
            || (completion.cause() == FailureCause.ERROR && now - invoked < DelayedRelease.MARGIN);
    int waiter = completion.cause() == FailureCause.REJECTED ? completion.process() : rejected;
    return new CrashWatch(
        outages,
        hold,
        granted,
        released,
        isUnavailable ? now : unavailable,
        challenges,
        waiter,
        isDisturbed);
  }

  private CrashHold holdAfterGrant(long invoked, long now) {
    if (released >= 0 && !isDisturbed) {
      return hold.afterUsual(now - Math.max(released, invoked));
    }
    return hasMetHolder() && released > outages.changed()
        ? hold.afterHold(released - outages.changed(), now - released)
        : hold.afterGrant();
  }
}
