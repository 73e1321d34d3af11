package dev.ordeal.checkers.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Count;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private static Anomaly anomaly(String name) {
    return Anomaly.of(name, "it is wrong", Notation.parse("p0 invoke read").get(0));
  }

  private static Verdict found(String name, int times) {
    var findings = new Findings();
    for (int i = 0; i < times; i++) {
      findings.add(i, anomaly(name));
    }
    return findings.verdict();
  }

  @Test
  void countsDistinctThingsAndBuildsOnlyTheWitnessesThatItKeeps() {
    var findings = new Findings();
    var built = new AtomicInteger();
    for (int i = 0; i < 1000; i++) {
      findings.add(
          i % 464,
          "lost-element",
          () -> {
            built.incrementAndGet();
            return anomaly("lost-element");
          });
    }
    assertThat(built).hasValue(3);
    assertThat(findings.verdict().anomalies()).hasSize(3);
    assertThat(findings.verdict().counts())
        .containsExactly(entry("lost-element", Count.exactly(464)));
  }

  @Test
  void countsSurviveCompositionAndCopies() {
    Verdict composed =
        Verdict.compose(Map.of("a", found("stale-read", 7), "b", found("lost-job", 20)));
    assertThat(composed.withStats(Map.of("steps", 1)).withEvidence(Evidence.none()).counts())
        .containsExactly(
            entry("lost-job", Count.exactly(20)), entry("stale-read", Count.exactly(7)));
  }

  @Test
  void countsOfTwoCheckersMayOverlapAndAreNotAdded() {
    Verdict composed =
        Verdict.compose(Map.of("a", found("lost-job", 7), "b", found("lost-job", 20)));
    assertThat(composed.counts()).containsExactly(entry("lost-job", Count.atLeast(20)));
  }

  @Test
  void uncountedAnomaliesAreALowerBound() {
    assertThat(Verdict.of(List.of(anomaly("mine"), anomaly("mine"))).counts())
        .containsExactly(entry("mine", Count.atLeast(2)));
  }

  @Test
  void dataLossComesFirst() {
    var names = List.of("no-progress", "stale-read", "lost-update", "mine", "lost-append");
    assertThat(Verdict.of(names.stream().map(FindingsTest::anomaly).toList()).anomalies())
        .extracting(Anomaly::name)
        .containsExactly("lost-append", "lost-update", "stale-read", "mine", "no-progress");
  }
}
