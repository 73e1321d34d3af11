package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The reasons why one check is undecided. Of each code, only the first is kept. */
final class Doubts {
  private final Map<String, Gap> byCode = new LinkedHashMap<>();

  void add(Gap.Cause cause, String subject, String text) {
    Gap gap = Gap.of(cause, subject, text);
    byCode.putIfAbsent(gap.code(), gap);
  }

  /**
   * Returns the anomalies with the doubts beside them, or an undecided verdict if there are only
   * doubts.
   */
  Verdict verdict(Findings findings) {
    var all = List.copyOf(byCode.values());
    Verdict verdict =
        findings.isEmpty() && !all.isEmpty()
            ? Verdict.unknown(all.get(0).cause(), all.get(0).subject(), all.get(0).text())
            : findings.verdict();
    return verdict.withEvidence(new Evidence(Map.of(), Map.of(), List.of(), List.of(), all));
  }
}
