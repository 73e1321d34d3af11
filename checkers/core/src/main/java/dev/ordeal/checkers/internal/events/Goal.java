package dev.ordeal.checkers.internal.events;

import dev.ordeal.checkers.internal.events.RunEvent.Reaction.Kind;
import java.util.List;

/**
 * A situation that an experiment is meant to cause. It is reached only if the history has a {@link
 * RunEvent.Reaction} that shows it. A new goal thus needs a kind of reaction, a message in {@code
 * Goals}, and an instruction for which {@code ProcedureRun} records that reaction.
 */
public enum Goal {
  /** Another node became the leader. */
  SUCCESSOR(true, Kind.SUCCESSOR),
  /** The clients of the other nodes were then served, while the fault was still active. */
  SERVICE(true, Kind.SERVED),
  /** The old leader still had clients by then. */
  DEPOSED_CLIENTS(true, Kind.DEPOSED_CLIENTS),
  /** The other nodes did the work of each silent one that the clients missed. */
  TAKEOVER(true, Kind.TAKEOVER, Kind.UNNOTICED),
  /** The fault lasted until the cluster had reacted, or had had the time to. */
  REACTION(true, Kind.OUTLASTED, Kind.SUCCESSOR),
  /** Like {@link #SUCCESSOR}, after faults under which a safe system may refuse to elect one. */
  POSSIBLE_SUCCESSOR(false, Kind.SUCCESSOR),
  /** Like {@link #TAKEOVER}, in a cluster that is not known to have a failover. */
  POSSIBLE_TAKEOVER(false, Kind.TAKEOVER, Kind.UNNOTICED),
  /** A crashed node became ready under a partition, which a safe node may refuse. */
  RESTART(false, Kind.RESTARTED);

  private final boolean isRequired;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<Kind> shownBy;

  Goal(boolean isRequired, Kind... shownBy) {
    this.isRequired = isRequired;
    this.shownBy = List.of(shownBy);
  }

  /**
   * Returns whether a run that misses it is inconclusive. Otherwise a correct system may miss it,
   * so the experiment only counts as not run.
   */
  public boolean isRequired() {
    return isRequired;
  }

  /** Returns whether the reactions to one experiment show it. No wait for it may have timed out. */
  public boolean isShownBy(List<Kind> seen) {
    return seen.stream().anyMatch(shownBy::contains)
        && seen.stream().noneMatch(one -> one == Kind.NO_SUCCESSOR || one == Kind.NO_TAKEOVER);
  }
}
