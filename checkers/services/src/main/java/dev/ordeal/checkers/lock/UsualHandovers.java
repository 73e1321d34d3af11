package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;

/** Measures how fast a lock passes to a waiting client while there are no faults. */
final class UsualHandovers {
  private UsualHandovers() {}

  /**
   * Returns the longest time from the invocation of a release to the grant of an acquire that was
   * then in flight, in nanoseconds, or -1 if there is none. Holds that met a fault do not count.
   */
  static long slowest(FaultTimeline timeline) {
    History history = timeline.history();
    var faults = new FaultWindows(timeline.faults());
    long slowest = -1;
    Op grant = null;
    Op release = null;
    for (Op op : history.clientOps().toList()) {
      Budget.spend(1);
      if (op.type() == Type.OK && op.f().equals("acquire")) {
        if (grant != null
            && release != null
            && history.partner(op.index()) < release.index()
            && !faults.meet(grant.time(), op.time())) {
          slowest = Math.max(slowest, op.time() - release.time());
        }
        grant = op;
        release = null;
      } else if (grant != null
          && op.process() == grant.process()
          && op.type() == Type.INVOKE
          && op.f().equals("release")
          && !Lease.isByNonHolder(op.value())) {
        release = op;
      }
    }
    return slowest;
  }
}
