package dev.ordeal.checkers.internal.events;

import dev.ordeal.checkers.internal.events.RunEvent.Reaction.Kind;
import java.util.List;

/**
 * A situation that an experiment is meant to cause. It is reached only if the history has a {@link
 * RunEvent.Reaction} that shows it. A new goal thus needs a kind of reaction, a message in {@code
 * Goals}, and an instruction for which {@code ExperimentObserver} records that reaction.
 */
public enum Goal {
  /** Another node became the leader. */
  SUCCESSOR(true),
  /** The clients of the other nodes were then served, while the fault was still active. */
  SERVICE(true),
  /** The old leader still had clients by then. */
  DEPOSED_CLIENTS(true),
  /** An application was writing when the leader lost its followers. */
  UNREPLICATED_WRITE(true),
  /** After a failover, the application served as it does without faults, during the fault. */
  APPLICATION_SERVICE(true),
  /** It also finished its background work, during the fault. */
  APPLICATION_WORK(true),
  /** One other node led after the heal, so the old leader had lost all that it had led. */
  SOLE_LEADER(true),
  /** Other nodes did the work of a silent one, as the leader query or the clients show. */
  TAKEOVER(true),
  /** The fault lasted until the cluster had reacted, or had had the time to. */
  REACTION(true),
  /** The cluster served without the nodes whose loss it is declared to survive. */
  SURVIVAL(true),
  /** A node had begun to receive a snapshot before a fault, as the declared log line shows. */
  SNAPSHOT(true),

  /** Like {@link #SUCCESSOR}, after faults under which a safe system may refuse to elect one. */
  POSSIBLE_SUCCESSOR(false),
  /** Like {@link #TAKEOVER}, in a cluster that is not known to have or to need a failover. */
  POSSIBLE_TAKEOVER(false),
  /** A crashed node became ready under a partition, which a safe node may refuse. */
  RESTART(false),
  /** A node started without its data, which a safe node may refuse. */
  EMPTY_START(false),
  /** A node had missed writes, and was writing after its return when the next fault began. */
  CATCH_UP(false),
  /** Each crash followed the start of a maintenance task that had not failed. */
  INTERRUPTION(false),
  /** The leader crashed during a removal, and during a join, that the system had not rejected. */
  INTERRUPTED_CHANGE(false),
  /** The members changed during a partition, which a safe system may refuse. */
  RECONFIGURATION(false),
  /** Newer requests succeeded before one that its client had given up was delivered. */
  OVERTAKING(false);

  private final boolean isRequired;

  Goal(boolean isRequired) {
    this.isRequired = isRequired;
  }

  /**
   * Returns whether a run that misses it is inconclusive. Otherwise a correct system may miss it,
   * so the experiment only counts as not run.
   */
  public boolean isRequired() {
    return isRequired;
  }

  /** Returns whether the reactions to one experiment show it. */
  public boolean isShownBy(List<Kind> seen) {
    boolean hasTakenOver = seen.contains(Kind.TAKEOVER) && !seen.contains(Kind.NO_TAKEOVER);
    return switch (this) {
      case SUCCESSOR, POSSIBLE_SUCCESSOR ->
          seen.contains(Kind.SUCCESSOR) && !seen.contains(Kind.NO_SUCCESSOR);
      case SERVICE, APPLICATION_SERVICE -> seen.contains(Kind.SERVED);
      case APPLICATION_WORK -> seen.contains(Kind.WORK_DONE);
      case UNREPLICATED_WRITE -> seen.contains(Kind.UNREPLICATED);
      case DEPOSED_CLIENTS -> seen.contains(Kind.DEPOSED_CLIENTS);
      case SOLE_LEADER -> !seen.contains(Kind.SEVERAL_LEADERS) && !seen.contains(Kind.RETURNED);
      case TAKEOVER -> hasTakenOver || seen.contains(Kind.SUCCESSOR);
      case POSSIBLE_TAKEOVER -> hasTakenOver || seen.contains(Kind.UNNOTICED);
      case REACTION -> seen.contains(Kind.OUTLASTED) || seen.contains(Kind.SUCCESSOR);
      case SURVIVAL -> seen.contains(Kind.SURVIVED);
      case SNAPSHOT -> seen.contains(Kind.SNAPSHOT) || seen.contains(Kind.UNTIMED_SNAPSHOT);
      case RESTART -> seen.contains(Kind.RESTARTED);
      case EMPTY_START -> seen.contains(Kind.STARTED_EMPTY);
      case INTERRUPTION -> seen.contains(Kind.TASK_BEGUN) && !seen.contains(Kind.TASK_FAILED);
      case INTERRUPTED_CHANGE -> seen.contains(Kind.LEAVING) && seen.contains(Kind.JOINING);
      case RECONFIGURATION -> seen.contains(Kind.RECONFIGURED);
      case OVERTAKING -> seen.contains(Kind.OVERTAKEN);
      case CATCH_UP -> seen.contains(Kind.CATCHING_UP);
    };
  }
}
