package dev.ordeal.results.report;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.transactions.KeptLevels;
import java.util.List;

/** Formats the isolation levels that a history satisfies and violates. */
final class IsolationText {
  private IsolationText() {}

  /** Returns an empty string if no level is violated, because the verdict already says so. */
  static String of(Verdict verdict) {
    return KeptLevels.in(verdict)
        .filter(levels -> !levels.weakest().isEmpty())
        .map(IsolationText::text)
        .orElse("");
  }

  private static String text(KeptLevels levels) {
    String keeps = levels.strongest().isEmpty() ? "no level" : and(levels.strongest());
    return "satisfies " + keeps + "; violates " + and(levels.weakest());
  }

  private static String and(List<String> words) {
    return String.join(" and ", words);
  }
}
