package dev.ordeal.harness.cluster.internal.capabilities;

import java.time.Duration;

/** A named fault of the default plan, after which the system is checked. */
public interface Experiment {
  /** Returns the name, which begins with the target and is the same in every run. */
  String name();

  /** Returns the link or service that it tests. */
  String target();

  /** Returns the kind of its main fault. */
  String kind();

  /** Returns its name without the target and the event, such as {@code kill before}. */
  String form();

  /** Returns whether it is placed at a request, a point or a change that a run has discovered. */
  boolean isDiscovered();

  /** Returns whether it disturbs the nodes of a replicated system, at no particular request. */
  default boolean isOfCluster() {
    return false;
  }

  /** Returns whether its faults depend on the seed, so that its name does not explain a failure. */
  default boolean isRandom() {
    return false;
  }

  /** Returns how long it takes if its events come at once, without restarts and its check. */
  Duration length();

  /** Returns which damage it would repair. */
  Repair repair();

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
