package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.results.Deadlines;
import dev.ordeal.results.run.BrokenChecker;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine.Option;

/** Runs a checker with a time limit, and distinguishes a checker failure from a verdict. */
final class CheckerRunner {
  @Option(
      names = "--within",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "The time limit for checking, such as 90s or 5m (default: 1m).")
  private Duration within = Deadlines.STANDARD;

  /**
   * Returns the checker's verdict, or its partial verdict if the time limit expires.
   *
   * @throws BrokenChecker if the checker throws or returns null
   */
  Verdict by(Checker checker, History history) {
    try {
      Verdict verdict = Deadlines.in(within).judge(checker, history);
      return Objects.requireNonNull(verdict, "the checker returned null instead of a verdict");
    } catch (Exception | Error broken) {
      throw new BrokenChecker(broken);
    }
  }
}
