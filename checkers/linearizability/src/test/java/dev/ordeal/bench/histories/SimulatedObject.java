package dev.ordeal.bench.histories;

/**
 * The shared object in a {@link Simulation}. It chooses the operations of the clients, computes
 * their results, and can inject a violation.
 */
interface SimulatedObject {

  /**
   * Chooses the operation that a client invokes at {@code op.call}, and sets it with {@link
   * Running#begin}.
   *
   * @param op the client's state, with its fate already set; an operation that will crash should be
   *     one that changes the object
   */
  void choose(Running op);

  /** Applies an operation, or returns false if it must wait for another one to take effect. */
  boolean takeEffect(Running op);

  /** Called when an operation completes without a crash. */
  default void ended(Running op) {}

  /**
   * Returns the fate closest to the randomly chosen one that this object allows for the operation.
   */
  default Running.Fate allowed(Running op, Running.Fate drawn) {
    return drawn;
  }

  /** Returns the number of operations per client that suffices to complete a violation. */
  default int roundsToMisbehave() {
    return 10;
  }

  /** Requests one violation: a result that no order of the operations can explain. */
  void misbehave();

  /** Returns whether the requested violation has occurred. */
  boolean misbehaved();
}
