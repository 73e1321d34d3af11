package dev.ordeal.history.internal;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Builds a history from ops whose values a parser has already written to an {@link ArenaWriter}.
 * This class is mutable.
 */
public final class PackedHistory {
  private final HistoryBuilder builder;

  /** Creates a builder with room for the expected number of ops. */
  public PackedHistory(ArenaWriter values, int expectedOps) {
    builder = new HistoryBuilder(values, expectedOps);
  }

  /** Returns the builder, for ops that exist as objects. */
  public HistoryBuilder builder() {
    return builder;
  }

  /**
   * Appends an op.
   *
   * @param cause the cause of a failure, or null to infer it from the error
   * @param at the position of the op's value, which its error follows
   * @throws MalformedHistoryException if the op would make the history malformed
   */
  public void add(
      long time, int process, Op.Type type, @Nullable FailureCause cause, String f, int at) {
    builder.add(time, process, type, cause, f, at);
  }

  /** Returns the history. No op may be added afterwards. */
  public History finish() {
    return builder.finish();
  }
}
