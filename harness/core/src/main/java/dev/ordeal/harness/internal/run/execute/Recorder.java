package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.vocabulary.LiveReader;
import dev.ordeal.harness.internal.interpreter.OpLog;
import dev.ordeal.harness.internal.phases.CannotDecide;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.results.Journal;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records each event of a run's history on disk and in memory, and verifies that the checker
 * recognises its function and value. A trial whose operations the checker cannot parse would prove
 * nothing, so such a trial is aborted early.
 */
final class Recorder implements OpLog {
  private final @Nullable Journal journal;
  private final HistoryBuilder history;
  private final Consumer<Op> check;
  private final LiveReader listener;
  private boolean isUnderstood = true;

  /**
   * Creates a recorder.
   *
   * @param journal null if the run is not stored
   * @param check runs before each op is recorded, and may abort the trial after it by throwing
   */
  Recorder(
      @Nullable Journal journal, HistoryBuilder history, Consumer<Op> check, LiveReader listener) {
    this.journal = journal;
    this.history = history;
    this.check = check;
    this.listener = listener;
  }

  @Override
  public void add(Op op) {
    try {
      check.accept(op);
    } finally {
      // The op has its index, and a stored history with a gap could not be read.
      if (journal != null) {
        journal.add(op);
      }
      history.add(op);
    }
    if (isUnderstood) {
      listener
          .hear(op)
          .ifPresent(misunderstanding -> {
            isUnderstood = false;
            throw new CannotDecide(Gap.Cause.UNREADABLE_HISTORY, misunderstanding.text());
          });
    }
  }

  @Override
  public void flush() {
    if (journal != null) {
      journal.flush();
    }
  }
}
