package dev.ordeal.checkers.logs;

import dev.ordeal.checkers.logs.internal.LogSteps;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How the consumers have moved through the log of one key. Mutable. */
final class Passage {
  final Jumps all;

  /** The jumps of consumers whose seek was in the final phase. */
  final Jumps inTheEnd;

  /** The offset up to which such consumers have read the log from its beginning. */
  long scanned = LogSteps.NO_OFFSET;

  /** The record that was sent last among those that they got on that way. */
  @Nullable Placement newest;

  /** The completion that returned {@link #newest}. */
  int newestPoll;

  /** The completion at which they got each record that has a {@link KeyLog#previous} one. */
  final Map<SentRecord, Integer> laterSteps = new HashMap<>();

  Passage(KeyLog log) {
    all = new Jumps(log);
    inTheEnd = new Jumps(log);
  }
}
