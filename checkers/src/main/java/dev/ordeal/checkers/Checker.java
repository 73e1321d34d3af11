package dev.ordeal.checkers;

import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.Map;
import java.util.function.Function;

/**
 * Checks whether a history satisfies a guarantee. A checker is a pure function of the history, so a
 * stored history can be checked again on any machine.
 */
@FunctionalInterface
public interface Checker {

  /** Checks a history and returns the verdict. The same history always gets the same verdict. */
  Verdict check(History history);

  /** Returns the functions and values that this checker can interpret. The default is all. */
  default Vocabulary vocabulary() {
    return Vocabulary.ofEverything();
  }

  /**
   * Checks a history that was already interpreted with this checker's {@link #vocabulary}, or with
   * a larger one. Operations outside this checker's vocabulary are left to other checkers.
   */
  default Verdict judge(Reading reading) {
    return check(reading.plain());
  }

  /**
   * Returns a checker that treats the function {@code from} of a history as the function {@code to}
   * of this checker.
   */
  default Checker renaming(String from, String to) {
    return new ReadingChecker(vocabulary().renaming(from, to), this::judge);
  }

  /** Returns a checker like this one that ignores the operations of the given functions. */
  default Checker ignoring(String... fs) {
    return new ReadingChecker(vocabulary().ignoring(fs), this::judge);
  }

  /**
   * Returns a checker that interprets a history with the given vocabulary and then applies {@code
   * judge}. The verdict is unknown if an operation cannot be interpreted.
   */
  static Checker reading(Vocabulary vocabulary, Function<Reading, Verdict> judge) {
    return new ReadingChecker(vocabulary, judge);
  }

  /**
   * Returns a checker that runs the given named checkers in order. The worst verdict wins.
   *
   * @throws IllegalArgumentException if {@code parts} is empty
   */
  static Checker compose(Map<String, ? extends Checker> parts) {
    return new Composed(parts);
  }
}
