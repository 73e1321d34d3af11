package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reasons why one check is undecided. Of each code, only the first is kept. */
final class Doubts {
  private final Map<String, Gap> byCode = new LinkedHashMap<>();

  void add(Gap.Cause cause, String subject, String text) {
    add(Gap.of(cause, subject, text));
  }

  void add(Gap gap) {
    byCode.putIfAbsent(gap.code(), gap);
  }

  /** Adds a doubt if there is one, and returns whether there is none. */
  boolean isFreeOf(Optional<Gap> doubt) {
    doubt.ifPresent(this::add);
    return doubt.isEmpty();
  }

  /**
   * Returns the anomalies with the doubts beside them, or an undecided verdict if there are only
   * doubts.
   */
  Verdict verdict(Findings... findings) {
    var all = List.copyOf(byCode.values());
    var anomalies = new ArrayList<Anomaly>();
    var counts = new LinkedHashMap<String, Verdict.Count>();
    for (Findings some : findings) {
      anomalies.addAll(some.verdict().anomalies());
      counts.putAll(some.verdict().counts());
    }
    Verdict verdict =
        anomalies.isEmpty() && !all.isEmpty()
            ? Verdict.unknown(all.get(0).cause(), all.get(0).subject(), all.get(0).text())
            : Verdict.of(anomalies).withCounts(counts);
    return verdict.withEvidence(
        new Evidence(Map.of(), Map.of(), List.of(), List.of(), all, Map.of(), List.of()));
  }
}
