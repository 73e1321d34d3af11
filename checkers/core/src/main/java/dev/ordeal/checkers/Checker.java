package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.custom.CustomCode;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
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

  /**
   * Returns the operations that this checker supports: their function names, and the expected
   * formats of their inputs and results. By default, every operation is supported.
   */
  default Vocabulary vocabulary() {
    return Vocabulary.ofEverything();
  }

  /**
   * Checks a history whose operations were already validated and converted to the format that this
   * checker expects. The conversion may have used this checker's {@link #vocabulary}, or one that
   * declares more functions. Operations that this checker does not support are left to other
   * checkers.
   */
  default Verdict judge(Reading reading) {
    return check(reading.plain());
  }

  /**
   * Returns a checker like this one for histories that use a different function name. Operations
   * that are named {@code from} in the history are checked as if they were named {@code to}.
   */
  default Checker renaming(String from, String to) {
    return new ReadingChecker(vocabulary().renaming(from, to), this);
  }

  /** Returns a checker like this one that ignores the operations of the given functions. */
  default Checker ignoring(String... fs) {
    return new ReadingChecker(vocabulary().ignoring(fs), this);
  }

  /**
   * Returns a checker that works in two steps. It first validates a history's operations against
   * the formats that {@code vocabulary} declares, and converts them to canonical form. It then
   * passes the result to {@code judge}. The verdict is unknown if an operation does not match the
   * declared formats.
   */
  static Checker reading(Vocabulary vocabulary, Function<Reading, Verdict> judge) {
    return new ReadingChecker(vocabulary, judge, CustomCode.isIn(judge));
  }

  /**
   * Returns a checker that runs the given named checkers in order. The worst verdict wins.
   *
   * @throws IllegalArgumentException if {@code parts} is empty
   */
  static Checker compose(Map<String, ? extends Checker> parts) {
    return Composed.of(parts);
  }

  /**
   * Returns a checker that runs two named checkers in order. The worst verdict wins. Unlike {@code
   * Map.of}, this keeps their order, and accepts a lambda beside any other checker.
   *
   * @throws IllegalArgumentException if the names are equal
   */
  static Checker compose(String firstName, Checker first, String secondName, Checker second) {
    if (firstName.equals(secondName)) {
      throw new IllegalArgumentException("the names must differ, but both were " + firstName);
    }
    var parts = new LinkedHashMap<String, Checker>();
    parts.put(firstName, first);
    parts.put(secondName, second);
    return compose(parts);
  }
}
