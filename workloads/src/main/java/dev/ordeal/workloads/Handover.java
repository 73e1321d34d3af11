package dev.ordeal.workloads;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.phases.Contexts;
import dev.ordeal.history.Op;
import java.util.Optional;

/**
 * Passes a lock to a waiting client at the release that ends a hold across a crash. A rejected
 * client retries without the usual pause, because an outage that ended during that pause would look
 * like the effect of the release. The former holder does not compete: it has not waited, so its
 * grant would be no evidence.
 *
 * <p>The crash may have broken the holder's connection, so that its release is indeterminate.
 * Blocked clients would then wait until their timeouts, so its successor repeats it at once.
 *
 * @param holder the process that releases the lock
 * @param waiter the process that is to retry, or -1
 * @param isFree whether the release has completed
 * @param until when the former holder may compete again if there is no grant, in nanoseconds
 */
record Handover(Generator turns, int holder, int waiter, boolean isFree, long until)
    implements Generator {
  @Override
  public Next next(Context context) {
    if (!isFree) {
      return turns.next(context).withRest(rest -> new Handover(rest, holder, waiter, false, until));
    } else if (context.time() >= until) {
      return turns.next(context);
    }
    long afterPause = context.time() + (long) (2 * Locks.RETRY.toNanos() / context.load().pace());
    Next next =
        waiter >= 0
                && context.free().contains(waiter)
                && turns.next(
                        Contexts.with(
                            context, afterPause, context.processes(), context.free().only(waiter)))
                    instanceof Emit emit
                && emit.op().f().equals("acquire")
            ? new Emit(emit.op().withTime(context.time()), emit.rest())
            : turns.next(Contexts.withFree(context, context.free().without(holder)));
    next = next.withRest(rest -> new Handover(rest, holder, -1, true, until));
    return next instanceof Pending pending
        ? new Pending(Math.min(pending.wake(), until), pending.rest())
        : next;
  }

  @Override
  public Generator update(Context context, Op event) {
    Generator rest = turns.update(context, event);
    boolean completes = event.process() == holder && event.type().completes();
    boolean isGrant = event.type() == Op.Type.OK && event.f().equals("acquire");
    if (isGrant || (completes && event.type() == Op.Type.FAIL)) {
      return rest;
    }
    var handover = new Handover(rest, holder, waiter, isFree || completes, until);
    return completes && event.type() == Op.Type.INFO && waiter < 0
        ? new Repeating(event, handover)
        : handover;
  }

  /** Repeats an indeterminate release before anything else, unless the lock is granted first. */
  private record Repeating(Op release, Generator rest) implements Generator {
    @Override
    public Next next(Context context) {
      Optional<Op> again = OrphanReleases.bySuccessor(release, context);
      return again.isPresent() ? new Emit(again.get(), rest) : rest.next(context);
    }

    @Override
    public Generator update(Context context, Op event) {
      Generator updated = rest.update(context, event);
      return updated instanceof Handover ? new Repeating(release, updated) : updated;
    }
  }
}
