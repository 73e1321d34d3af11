package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;

/**
 * Runs a check, and then waits until no silenced call is pending, or one is overdue. A call that is
 * likely hung ends the check at once. This generator is mutable.
 */
final class WatchedCheck implements Generator {
  private final RecoveryCheck check;
  private final CallWatch calls;
  private final boolean isRepeatable;
  private final int leftovers;
  private boolean isComplete;

  WatchedCheck(RecoveryCheck check, CallWatch calls, boolean isRepeatable) {
    this.check = check;
    this.calls = calls;
    this.leftovers = calls.leftovers();
    this.isRepeatable = isRepeatable;
  }

  RecoveryCheck check() {
    return check;
  }

  CallWatch calls() {
    return calls;
  }

  /** Returns whether the check has ended by itself. */
  boolean isComplete() {
    return isComplete;
  }

  boolean hasPassed() {
    return isComplete && check.hasPassed();
  }

  /**
   * Returns whether the system has passed while it gave up some silent connections, but kept
   * others. A consumer that waited on one was not idle, and may depend on another to be woken.
   */
  boolean hasPassedWhileWaiting() {
    return hasPassed()
        && calls.overdue().isEmpty()
        && calls.hasLeftovers()
        && calls.leftovers() < leftovers;
  }

  /** Returns whether a certain violation has ended the check, which then waits for nothing. */
  boolean isViolated() {
    return check instanceof TentativeFinalPhase phase && phase.window().isCutShort();
  }

  @Override
  public Next next(Context context) {
    if (isComplete || context.time() >= calls.nextPoll()) {
      calls.poll(context.time());
    }
    if (isComplete) {
      return calls.isWaiting() && !isViolated()
          ? new Pending(calls.nextPoll(), this)
          : new Exhausted();
    } else if (isRepeatable
        && calls.overdue().filter(CallWatch.Overdue::isLikelyHung).isPresent()) {
      return new Exhausted();
    }
    Next next = check.next(context);
    isComplete = next instanceof Exhausted;
    if (next instanceof Pending pending) {
      return new Pending(Math.min(pending.wake(), calls.nextPoll()), this);
    }
    return isComplete ? next(context) : next.withRest(any -> this);
  }

  @Override
  public Generator update(Context context, Op event) {
    check.update(context, event);
    return this;
  }
}
