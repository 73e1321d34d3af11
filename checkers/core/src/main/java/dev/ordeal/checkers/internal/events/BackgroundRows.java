package dev.ordeal.checkers.internal.events;

/**
 * How many rows of one kind a system wrote by itself, in a session without faults.
 *
 * @param total all of them, including those from before the first action
 * @param batch those that it wrote at once, as it may again at each start; 0 for any number
 */
public record BackgroundRows(long total, long batch) {
  /** Rows that keep coming, or that their text identifies. */
  public static final BackgroundRows ANY = new BackgroundRows(0, 0);

  /** Returns whether this accounts for a run with so many rows, of which some are unexplained. */
  public boolean explain(long all, long unexplained) {
    return batch == 0 || all == total || (batch > 1 && unexplained % batch == 0);
  }

  /** Returns whether any further row may be a repetition as well as damage. */
  public boolean areAmbiguous() {
    return batch == 1;
  }
}
