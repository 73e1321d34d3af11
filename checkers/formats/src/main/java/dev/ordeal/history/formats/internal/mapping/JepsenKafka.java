package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.formats.Signatures;
import java.util.Set;

/** The fields that the Kafka workloads of Jepsen and Maelstrom add to their ops. */
public final class JepsenKafka {
  /** Marks an {@code assign} that rewinds, which the checker of logs calls {@code seek}. */
  public static final String REWINDS = "seek-to-beginning?";

  private static final Set<String> FIELDS =
      Set.of(REWINDS, "poll-ms", "unseen", "rebalance-log", "end-process?");

  private JepsenKafka() {}

  /** Returns whether a file is read for the checker of logs. */
  public static boolean isExpected(Signatures signatures) {
    return signatures.of("seek").isPresent();
  }

  /** Returns the fields that are known to have no {@link Meaning} in a file for this check. */
  public static Set<String> fields(Signatures signatures) {
    return isExpected(signatures) ? FIELDS : Set.of();
  }
}
