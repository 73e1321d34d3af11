package dev.ordeal.checkers.logs;

import dev.ordeal.history.internal.Notation;
import org.jspecify.annotations.Nullable;

/** A record that a client tried to send, and what the history shows of it. Mutable. */
final class SentRecord {
  final KeyLog log;
  final Object value;

  /** The position of the invocation that sent it. */
  final int sent;

  /** The highest offset of its key that had been acknowledged when it was sent. */
  @Nullable Placement floor;

  /** The offset that its operation returned, or else the first one at which it was seen. */
  @Nullable Placement first;

  /** Whether its operation returned an offset. */
  boolean isReported;

  /** The completion of the last poll that returned it, or -1. */
  int lastPoll = -1;

  /** Whether a successful operation of the final phase polled it. */
  boolean isPolledInTheEnd;

  boolean isLost;

  SentRecord(KeyLog log, Object value, int sent) {
    this.log = log;
    this.value = value;
    this.sent = sent;
  }

  @Override
  public String toString() {
    return "record " + Notation.value(value) + " of key " + log.key;
  }
}
