package dev.ordeal.nemesis.internal.catalogue;

import dev.ordeal.agent.Call;
import dev.ordeal.agent.PointName;
import dev.ordeal.agent.Protocol.Failure;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Sweep.Action;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Due;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Timing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Decides which faults a sweep injects at a point. */
public record SweepActions(Set<Action> actions) {

  /** How often a call throws after its effect. What a retry then does depends on the data. */
  private static final int LOST_RESPONSES = 4;

  /**
   * How many reads of an event loop get an exception. They serve different requests, and some of
   * them only find that no more data has arrived.
   */
  private static final int SHARED_READS = 8;

  /** Returns the faults for a point, the cheapest first. */
  public List<Due> at(String point, Failure failure, boolean isAtStart) {
    var name = PointName.parse(point);
    boolean fails =
        !isAtStart
            && ((failure == Failure.NETWORK && actions.contains(Action.NETWORK_ERROR))
                || (failure == Failure.DISK && actions.contains(Action.DISK_ERROR)));
    // A crash before a call leaves the same state as a crash after the thread's previous effect.
    boolean isAfterEffect = name.isAfter() && !name.call().equals(Call.QUERY.words());
    var chosen = new ArrayList<Due>();
    if (fails) {
      var exception = due(Action.NETWORK_ERROR, Timing.FIRST);
      boolean isSharedRead = name.isShared() && name.call().equals(Call.SOCKET_READ.words());
      int times = isSharedRead ? SHARED_READS : isAfterEffect ? LOST_RESPONSES : 1;
      chosen.addAll(Collections.nCopies(times, exception));
    }
    if (actions.contains(Action.DELAY) && !name.isAfter() && !isAtStart) {
      chosen.add(due(Action.DELAY, Timing.FIRST));
    }
    for (Action crash : List.of(Action.CRASH, Action.POWER_LOSS)) {
      if (actions.contains(crash) && (isAfterEffect || chosen.isEmpty())) {
        chosen.add(due(crash, isAtStart ? Timing.IMMEDIATE : timingOfCrash(name)));
      }
    }
    return chosen;
  }

  /**
   * An isolated crash interrupts only the thread at the point, so that point is to blame. But a
   * node may have sent an acknowledgement for work that another thread has yet to do, and only an
   * immediate crash shows that. Such crashes come last, so that they do not hide a better witness.
   */
  private static Timing timingOfCrash(PointName name) {
    boolean hasSent = name.isAfter() && name.call().equals(Call.SOCKET_WRITE.words());
    return hasSent ? Timing.LAST : Timing.ISOLATED;
  }

  private static Due due(Action action, Timing timing) {
    return new Due(fault(action).inject(), timing);
  }

  /** Returns the fault that an action injects. */
  public static Fault fault(Action action) {
    return Plan.sweep().with(action).faults().get(0);
  }
}
