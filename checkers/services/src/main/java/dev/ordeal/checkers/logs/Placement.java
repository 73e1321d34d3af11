package dev.ordeal.checkers.logs;

/** An offset at which a send or a poll has shown a record. Mutable. */
final class Placement {
  final SentRecord record;
  final long offset;

  /** The completion that acknowledged it, or else the first one that returned it. */
  int shown;

  /** The completion of the poll that began last among those that returned it, or -1. */
  int lastPoll = -1;

  /** The first invocation that returned it to a consumer that may commit, or -1. */
  int firstInGroup = -1;

  Placement(SentRecord record, long offset, int shown) {
    this.record = record;
    this.offset = offset;
    this.shown = shown;
  }

  @Override
  public String toString() {
    return record + " at offset " + offset;
  }
}
