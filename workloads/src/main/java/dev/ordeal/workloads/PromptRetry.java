package dev.ordeal.workloads;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;

/**
 * Lets a rejected client retry its acquire as soon as a release has completed, without the usual
 * pause. An outage that ended during that pause would look like the effect of the release.
 *
 * @param holder the process whose release is in flight
 * @param waiter the process that was rejected last
 * @param isFree whether the release has completed
 */
record PromptRetry(Generator turns, int holder, int waiter, boolean isFree) implements Generator {
  @Override
  public Next next(Context context) {
    if (!isFree) {
      return turns.next(context).withRest(rest -> new PromptRetry(rest, holder, waiter, false));
    }
    var afterPause =
        new Context(
            context.time() + (long) (2 * Locks.RETRY.toNanos() / context.load().pace()),
            context.processes(),
            context.free().only(waiter),
            context.seed(),
            context.disturbed(),
            context.finalPhase(),
            context.load());
    return context.free().contains(waiter)
            && turns.next(afterPause) instanceof Emit emit
            && emit.op().f().equals("acquire")
        ? new Emit(emit.op().withTime(context.time()), emit.rest())
        : turns.next(context);
  }

  @Override
  public Generator update(Context context, Op event) {
    boolean frees = event.process() == holder && event.type().completes();
    return new PromptRetry(turns.update(context, event), holder, waiter, isFree || frees);
  }
}
