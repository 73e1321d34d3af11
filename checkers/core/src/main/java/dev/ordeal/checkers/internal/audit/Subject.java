package dev.ordeal.checkers.internal.audit;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.custom.Unexplained;
import dev.ordeal.history.History;
import java.util.Optional;

/**
 * A custom checker under audit, which consists of no others.
 *
 * @param name its name in a composed checker; empty if it is the whole checker
 * @param isModel whether it checks the linearizability of a model
 */
record Subject(String name, Checker checker, boolean isModel) {
  /** So many ops are checked in about a millisecond. */
  private static final int SAMPLE = 40;

  /** Returns the beginning of a history, on which most tests of a checker are as good. */
  static History sampleOf(History history) {
    return history.size() <= SAMPLE ? history : History.of(history.stream().limit(SAMPLE).toList());
  }

  /**
   * Returns the verdict on a changed history, or empty if the checker cannot handle its values.
   *
   * @throws AssertionError if the checker reports violations in that way
   */
  Optional<Verdict> check(History history) {
    try {
      return Unexplained.run(() -> Optional.ofNullable(Deadline.current().judge(checker, history)));
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError _) {
      return Optional.empty();
    }
  }

  /** Returns whether the checker finds a changed history valid. */
  boolean accepts(History history) {
    try {
      return check(history)
          .filter(verdict -> verdict.validity() == Verdict.Validity.VALID)
          .isPresent();
    } catch (AssertionError _) {
      return false;
    }
  }

  /** Returns the checker's name for messages. */
  String title() {
    return ("the checker " + name).strip();
  }
}
