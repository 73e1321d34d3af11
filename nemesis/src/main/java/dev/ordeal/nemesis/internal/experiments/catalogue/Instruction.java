package dev.ordeal.nemesis.internal.experiments.catalogue;

import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.internal.triggers.CatchUpCondition.Swept;
import dev.ordeal.nemesis.internal.triggers.PointFault;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * One action of an experiment. The faults that are active after the last one are healed in order.
 */
public sealed interface Instruction {
  /** The longest wait for an event that the experiment can do without. */
  Duration BRIEFLY = Duration.ofSeconds(3);

  /** The longest wait for a leader. It outlasts a timeout of one minute. */
  Duration FAILOVER = LinkExperiments.LONG;

  /** The wait for a reaction that need not come, if the cluster's reaction time is unknown. */
  Duration UNKNOWN_REACTION = LinkExperiments.MEDIUM;

  /** How a fault is injected. */
  enum Mode {
    /** It only makes another fault more likely to expose a bug, and need not take effect. */
    AUXILIARY,
    /** A correct system may avoid its effect. The experiment then counts as not run. */
    AVOIDABLE,
    /** Likewise, but the system may also reject it, so that its injection throws. */
    REJECTABLE,
    /** It targets the node of the latest event, if there was one. */
    AT_EVENT,
    /** The next instruction does not wait for the injection. */
    CONCURRENT
  }

  /** Injects a fault. */
  record Inject(Fault fault, Set<Mode> modes) implements Instruction {}

  /** Heals the oldest active injection of a fault. */
  record Heal(Fault fault, boolean isAwaited) implements Instruction {}

  /**
   * Begins to watch for the newest injection of a fault to affect this many requests.
   *
   * @param isSparse whether the clients meanwhile begin only one operation
   */
  record Count(Fault fault, int requests, boolean isSparse) implements Instruction {
    Count(Fault fault, int requests) {
      this(fault, requests, false);
    }
  }

  /** Begins to watch for a thread to reach a point, after letting some calls through. */
  record Arm(PointFault point, int skipped) implements Instruction {}

  /** Begins to watch for a thread to reach any point of a sweep that still needs a fault. */
  record ArmAll() implements Instruction {}

  /**
   * Begins to watch for a node that has returned to catch up with its peers. The experiment ends if
   * no client has succeeded without it, or if it has files and wrote nothing at its previous
   * return.
   *
   * @param writes how many of its writes to wait for, unless the steps of its disk are swept
   */
  record CatchUp(String node, List<String> nodes, int writes, Swept swept) implements Instruction {}

  /**
   * Precedes the return of a node. If the trial declares the log line of a snapshot, the next
   * {@link CatchUp} counts only the writes that follow that line.
   */
  record ExpectSnapshot(String node) implements Instruction {}

  /**
   * Ends the experiment if an earlier turn found no step of a catch-up that still needs a crash.
   */
  record EndIfCaughtUp() implements Instruction {}

  /**
   * Waits for a share of the time that the latest injection or heal of a task took at first, and
   * records whether that has failed. The wait ends with the task, and lasts while the system
   * rejects a heal. A crash follows.
   *
   * @param kind the reaction if it has not
   * @param mayHaveEnded whether that reaction also counts after the task's operation has completed
   */
  record Interrupt(Fault task, double share, Reaction.Kind kind, boolean mayHaveEnded)
      implements Instruction {
    /** The shares at which an experiment interrupts its task. */
    static final List<Double> SHARES = List.of(0.25, 0.5, 0.75);
  }

  /**
   * Begins to watch for the leader of a service. In the faults that follow, the leader then swaps
   * names with one node. If several nodes lead, the others get the last names.
   *
   * @param role the node whose name it gets
   */
  record Elect(List<String> nodes, String role, Leader wanted) implements Instruction {}

  /** The leader that ends a watch. */
  enum Leader {
    ANY,
    /** The leader for which most requests are being held, or else the busiest one. */
    RECEIVER,
    /** Any leader, once no other node claims to lead. */
    SOLE,
    /** A new leader, under a fault that the current one may survive. */
    RIVAL,
    /** A new leader, after an outage of the current one. */
    SUCCESSOR,
    /** Likewise, but the leader of another shard may take over instead, which no query shows. */
    PROMOTED;

    /** Returns whether it must differ from the current leader. */
    public boolean isNew() {
      return this != ANY && this != RECEIVER && this != SOLE;
    }
  }

  /**
   * Waits for the restarts that are in flight, for as long as a start may take. A node may be
   * unable to become ready under a partition, whose heal must then not wait for it.
   */
  record AwaitRestart() implements Instruction {}

  /**
   * Waits until the cluster serves under the active faults, and its leadership has settled, if it
   * is declared to survive them.
   */
  record Survive() implements Instruction {}

  /**
   * Repeats a round of a fault that comes and goes, until the leader has stayed in most rounds, or
   * has changed in too many.
   */
  record UntilSettled(List<Instruction> round) implements Instruction {}

  /**
   * Ends the experiment unless the cluster is declared to survive the loss of a minority. The next
   * fault then counts as a loss of its own, whose outage may include the end of a catch-up.
   */
  record NextLoss() implements Instruction {}

  /** Lets the load run for some time, and until the cluster has had the time to react. */
  record Outlast(Duration least) implements Instruction {}

  /**
   * Waits until the clients of the other nodes are served without this one. The experiment ends if
   * they are not.
   */
  record AwaitTakeover(String node, List<String> nodes) implements Instruction {
    /** Returns how many operations show that the clients are served. */
    public int sample() {
      return Thresholds.SAMPLE_PER_NODE * nodes.size();
    }

    /** Returns whether no further node follows. A few takeovers stand for those of equal nodes. */
    public boolean isLast(int takeovers) {
      return takeovers >= Thresholds.TAKEOVERS || node.equals(nodes.get(nodes.size() - 1));
    }
  }

  /**
   * Waits until the clients are served as they are without faults, after a failover of a
   * dependency. One success would not show that, because it may concern another shard.
   *
   * @param sample how many operations in a row show it
   */
  record AwaitUsualService(int sample) implements Instruction {}

  /**
   * Lets the workload check that the system finishes its work although faults are active. The
   * experiment ends instead if the clients have not been served.
   */
  record CheckWork() implements Instruction {}

  /**
   * Waits for operations that begin from now on. If the preceding wait for an event timed out, no
   * success is awaited, and all attempts since the latest injection count.
   */
  record AwaitClients(Need need, Duration timeout) implements Instruction {}

  /** What a wait for the clients needs. */
  enum Need {
    /** Any operation has succeeded since the cluster started. */
    FIRST_SUCCESS,
    /** Enough have ended before the first fault to show which failures are ordinary. */
    BASELINE_OUTCOMES,

    /** Each frequent function has succeeded. */
    SUCCESS,
    /** Likewise, under a fault that a safe system may refuse to work around. */
    SUCCESS_IF_TOLERATED,
    /** Likewise, without the clients of the leader that the experiment has deposed. */
    SUCCESS_WITHOUT_DEPOSED,
    /** A client of that leader has an operation in flight. */
    REQUEST_TO_DEPOSED,
    /** At each node, each function has completed in any way. */
    ATTEMPT;

    /** Returns whether it treats the clients of a deposed leader differently. */
    public boolean concernsDeposed() {
      return this == SUCCESS_WITHOUT_DEPOSED || this == REQUEST_TO_DEPOSED;
    }
  }

  /**
   * Waits for the injections and heals that are in flight, and ends the experiment if a heal fails
   * for good.
   */
  record Join() implements Instruction {}

  /**
   * Waits for the watched event. The timeout is prolonged until the clients have completed some
   * operations, so that a busy machine does not shorten it.
   *
   * @param isRequired whether the experiment ends without the event
   */
  record Await(Duration timeout, int operations, boolean isRequired) implements Instruction {}

  /** Records a reaction that the experiment has shown, unless the preceding wait has timed out. */
  record Reached(Reaction.Kind kind) implements Instruction {}

  /**
   * Begins to watch for the requested removal of a member, unless that is confirmed or still in
   * flight. The probe of a simulation ends too soon to see it.
   */
  record Removal(Fault leave, String node) implements Instruction {}

  /** Ends the experiment if the preceding wait for an event or for the clients has timed out. */
  record EndAtTimeout() implements Instruction {}

  /** Makes the clients read what they have written, even if faults are active. */
  record Reread() implements Instruction {}

  /** Lets the load run for some time, and until the clients have completed some operations. */
  record Wait(Duration time, int operations) implements Instruction {}

  /**
   * Waits until a client holds the lease. In the faults that follow, its node then swaps names with
   * the first of these nodes.
   */
  record AwaitHolder(List<String> nodes, Duration timeout) implements Instruction {}

  /** A point at which other experiments, the guests, can take part in this one's fault. */
  sealed interface Sharing extends Instruction {}

  /**
   * Lets each guest catch its request, now that this experiment has caught one.
   *
   * @param fault the name of the shared fault
   */
  record Admit(String fault, SeenRequest request, boolean isResponse) implements Sharing {
    /** Returns the hold that catches one such request. */
    public Fault hold() {
      return holdOfAll().atMost(1);
    }

    /** Returns the hold that is active when a kill or a stop begins. */
    public Fault holdOfAll() {
      return request.hold(isResponse);
    }
  }

  /**
   * Precedes the fault.
   *
   * @param settling how long the other threads need if a request must be caught again
   */
  record Strike(Duration settling) implements Sharing {}

  /** Lets the requests of the guests continue. */
  record Release() implements Sharing {}

  /** Lets the load run for an exponentially distributed time. */
  record WaitAtRandom(Duration mean) implements Instruction {}
}
