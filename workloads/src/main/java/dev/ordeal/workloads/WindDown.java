package dev.ordeal.workloads;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Passes a lock along the clients that are still blocked when the load ends. Otherwise their calls
 * would be abandoned, and the service could later grant the lock to one of them.
 *
 * @param waiting the processes whose acquire is in flight
 * @param grant the latest successful acquire, until its release begins
 * @param changed when a release or a grant last occurred, or the load ended, in nanoseconds
 * @param hasBegun whether a release has been sent
 */
record WindDown(Set<Integer> waiting, @Nullable Op grant, long changed, boolean hasBegun)
    implements Generator {
  /** An acquire that lasts this long is blocked, or hangs if the lock is free. */
  private static final long BLOCKED = Duration.ofSeconds(1).toNanos();

  /** Returns a generator that continues from the history in its context. */
  static Generator afterLoad() {
    return context -> {
      var state = new WindDown(Set.of(), null, 0, false);
      for (Op op : Locks.earlierHistory(context)) {
        state = state.after(op);
      }
      return new WindDown(state.waiting, state.grant, context.time(), false).next(context);
    };
  }

  @Override
  public Next next(Context context) {
    boolean isOverdue = context.time() >= changed + BLOCKED;
    if (waiting.isEmpty() || (grant == null && isOverdue)) {
      return new Exhausted();
    } else if (grant == null || !(hasBegun || isOverdue)) {
      return new Pending(changed + BLOCKED, this);
    } else if (!context.free().contains(grant.process())) {
      return new Pending(Long.MAX_VALUE, this);
    }
    return new Emit(
        Op.invoke("release", grant.value()).withProcess(grant.process()).withTime(context.time()),
        new WindDown(waiting, null, context.time(), true));
  }

  @Override
  public Generator update(Context context, Op event) {
    return after(event);
  }

  private WindDown after(Op event) {
    if (event.f().equals("release") && grant != null && grant.process() == event.process()) {
      return new WindDown(waiting, null, event.time(), hasBegun);
    } else if (!event.f().equals("acquire")) {
      return this;
    }
    var open = new HashSet<>(waiting);
    if (event.type().completes()) {
      open.remove(event.process());
    } else {
      open.add(event.process());
    }
    return event.type() == Op.Type.OK
        ? new WindDown(open, event, event.time(), hasBegun)
        : new WindDown(open, grant, changed, hasBegun);
  }
}
