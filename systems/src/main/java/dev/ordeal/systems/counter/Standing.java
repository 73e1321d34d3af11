package dev.ordeal.systems.counter;

/**
 * Tracks whether another node currently counts as a replica and receives changes. The status flips
 * after a given number of consecutive responses or misses.
 */
final class Standing {
  private final int threshold;
  private boolean isReplica = true;
  private int against;

  Standing(int threshold) {
    this.threshold = threshold;
  }

  boolean isReplica() {
    return isReplica;
  }

  /** Records a response or a timeout. */
  void note(boolean answered) {
    against = answered == isReplica ? 0 : against + 1;
    if (against == threshold) {
      isReplica = answered;
      against = 0;
    }
  }
}
