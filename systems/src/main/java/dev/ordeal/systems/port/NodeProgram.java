package dev.ordeal.systems.port;

/**
 * One node of a system under test, written as an event-driven state machine that a {@link Host}
 * runs.
 *
 * <p>The host calls the program, its timers and its storage callbacks one at a time, so the program
 * needs no locks. Each start of a node creates a new instance, and only the contents of the storage
 * carry over.
 */
public interface NodeProgram {

  /** Starts the program. The host calls this method once, before any other. */
  void start(Host host);

  /** Handles a message from a client or from another node. */
  void receive(Message message);

  /**
   * Returns whether this node believes that it is the cluster's leader. The default is false, for
   * systems without a leader.
   */
  default boolean leads() {
    return false;
  }

  /**
   * Returns whether the program restores lost data from its peers, so that a host may discard
   * storage that is corrupt. The default is false, and the host then refuses to start.
   */
  default boolean repairsStorage() {
    return false;
  }
}
