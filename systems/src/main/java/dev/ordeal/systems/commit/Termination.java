package dev.ordeal.systems.commit;

/**
 * A termination protocol of two-phase commit: how a participant resolves a transaction that it
 * voted yes on but has received no decision for.
 *
 * <p>A correct protocol learns the decision, or causes one to be made. While it can do neither, the
 * participant waits and keeps all its locks. It never guesses.
 */
@FunctionalInterface
interface Termination {

  /**
   * Called repeatedly, with exponential backoff, while the branch is in doubt.
   *
   * @param decision receives the decision, immediately or later
   */
  void resolve(Branch branch, Decision decision);

  /** Receives the decision once it is known. */
  @FunctionalInterface
  interface Decision {
    void is(boolean commit);
  }
}
