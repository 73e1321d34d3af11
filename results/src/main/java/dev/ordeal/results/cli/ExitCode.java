package dev.ordeal.results.cli;

import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import java.util.Optional;

/** The exit codes of the command line. */
final class ExitCode {
  static final int VALID = 0;
  static final int INVALID = 1;
  static final int UNKNOWN = 2;
  static final int USAGE = 3;
  static final int CORRUPT = 4;

  /** The command did not finish: it ran out of memory or stack, or a checker failed. */
  static final int BROKEN = 5;

  private ExitCode() {}

  static int of(Optional<Conclusion> conclusion) {
    return conclusion.filter(Conclusion::isBrokenChecker).isPresent()
        ? BROKEN
        : conclusion.map(Conclusion::outcome).map(ExitCode::of).orElse(UNKNOWN);
  }

  /** Returns the exit code of a run whose history may be damaged. Only INVALID survives that. */
  static int of(Optional<Conclusion> conclusion, Optional<String> missing) {
    int code = of(conclusion);
    return missing.isPresent() && code != INVALID ? CORRUPT : code;
  }

  private static int of(Outcome outcome) {
    return switch (outcome) {
      case VALID -> VALID;
      case INVALID -> INVALID;
      case INCONCLUSIVE, SETUP_FAILURE, HARNESS_FAILURE -> UNKNOWN;
    };
  }
}
