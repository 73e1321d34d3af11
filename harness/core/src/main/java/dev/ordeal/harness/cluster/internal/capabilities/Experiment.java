package dev.ordeal.harness.cluster.internal.capabilities;

import java.time.Duration;
import java.util.Optional;

/** A named fault of the default plan, after which the system is checked. */
public interface Experiment {
  /** Returns the name, which begins with the target and is the same in every run. */
  String name();

  /** Returns the link or service that it tests. */
  String target();

  /** Returns whether its target is a link between two services. */
  default boolean isOfLink() {
    return false;
  }

  /** Returns the kind of its main fault. */
  String kind();

  /** Returns its name without the target and the event, such as {@code kill before}. */
  String form();

  /** Returns whether it is placed at a request, a point or a change that a run has discovered. */
  boolean isDiscovered();

  /** Returns the group of the catalogue to which it belongs. */
  default Group group() {
    return Group.GENERAL;
  }

  /** Returns whether it disturbs the nodes of a replicated system, at no particular request. */
  default boolean isOfCluster() {
    return group() != Group.GENERAL;
  }

  /** Returns whether its faults depend on the seed, so that its name does not explain a failure. */
  default boolean isRandom() {
    return group() == Group.MIX;
  }

  /** Returns whether no other experiment may run on its stack, before or after it. */
  default boolean leavesDamage() {
    return group() == Group.DAMAGE;
  }

  /** Returns whether the quick list has it. */
  default boolean isQuick() {
    return false;
  }

  /**
   * Returns the name of its fault if the experiments with the same name can share one injection.
   */
  default Optional<String> sharedFault() {
    return Optional.empty();
  }

  /** Returns whether the quick list may check it together with the others of its form. */
  default boolean mayShareCheck() {
    return false;
  }

  /** Returns whether it measures the {@linkplain ReactionTimes reaction time} of its target. */
  default boolean measuresReaction() {
    return false;
  }

  /** Returns whether the length of its fault depends on that time. */
  default boolean needsReaction() {
    return false;
  }

  /** Returns whether it restarts an application. */
  default boolean restartsApplication() {
    return repair().compareTo(Repair.RESET) < 0;
  }

  /** Returns how long it takes if its events come at once, without restarts and its check. */
  Duration length();

  /** Returns which damage it would repair. */
  Repair repair();

  /** The groups of the catalogue. */
  enum Group {
    /** The experiments that any service or link can get. */
    GENERAL,
    /** Those of a cluster that move its leadership or a lease, where most violations occur. */
    HANDOVER,
    /** The other planned experiments of a cluster. */
    CLUSTER,
    /** Those that damage files for good. */
    DAMAGE,
    /** The random mixes. */
    MIX
  }

  /** An experiment can repair, and so hide, the damage of those with a later constant. */
  enum Repair {
    /** It restarts an application, which revives a dead thread. */
    RESTART,
    /** It restarts an application under other faults, which can leave a thread dead. */
    DISTURBED_RESTART,
    /** It may end a connection on which a thread waits. */
    RESET,
    /** It leaves such connections. */
    NONE
  }
}
