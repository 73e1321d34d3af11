package dev.ordeal.checkers.logs;

import java.util.Locale;

/**
 * The anomalies of a log with offsets that a system may allow by design. By default, each of them
 * is a violation.
 */
public enum LogAnomaly {
  /**
   * An acknowledged record is gone, as after compaction or retention. Allowing this also allows
   * {@code fractured-commit} and {@code stalled-poll}. A poll then skips a record only if a later
   * poll still returns that record.
   */
  LOST_RECORD,
  /** One record has two offsets, as after the retry of a producer that is not idempotent. */
  DUPLICATE_RECORD,
  /** A record has a lower offset than one of its key that was acknowledged before it was sent. */
  REORDERED_RECORD,
  /** Two records of one key have the same offset. */
  CONFLICTING_OFFSET,
  /**
   * A consumer, or a consumer group as a whole, passes over a record. If this is allowed, the
   * consumers that were polling during the faults may also stop without a {@code stalled-poll}. The
   * final reads from the beginning of each log must still reach its end.
   */
  SKIPPED_RECORD,
  /**
   * A poll returns a record that its consumer has already passed, as in at-least-once delivery. A
   * member of a group may always go back between two polls, because of rebalances.
   */
  REWOUND_POLL,
  /**
   * A poll returns a record of a failed operation, as under {@code read_uncommitted}. Allowing this
   * also allows {@code precommitted-read} and {@code circular-information-flow}.
   */
  ABORTED_READ,
  /** The committed offset of a group stays lower than its last acknowledged commit. */
  LOST_COMMIT;

  /** Returns the name of this anomaly in a verdict, such as {@code lost-record}. */
  public String anomalyName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
