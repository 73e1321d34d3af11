package dev.ordeal.checkers.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.facts.UndetectableSilences;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which violations stand after a silence that TCP keep-alive could not detect. */
class SilenceRuleTest {
  private static final LinkFacts LINKS =
      new LinkFacts(
          List.of(new LinkFacts.Service("app", List.of("app-1"), List.of("db", "pay"))),
          List.of(),
          Map.of(),
          Map.of(),
          List.of(),
          false);

  private static List<String> words(String text) {
    return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "no-progress lost-effect, app->db, '', UNKNOWN",
    "no-progress, '', '', INVALID",
    "no-progress duplicate-effect, app->db, '', INVALID",
    "no-progress, app->db, silence-undetectable, INVALID",
    "no-progress, app-1->db, silence-undetectable:app->db, INVALID",
    "no-progress, app-1->db, silence-undetectable:app->pay, UNKNOWN",
    "no-progress, app-1->pay app-1->db, silence-undetectable:app->pay, UNKNOWN",
    "'', app->db, '', VALID"
  })
  void only_anomalies_that_a_hang_explains_are_withdrawn(
      String names, String links, String waivers, Validity outcome) {
    var history = History.parse("p0 invoke add\np0 ok add\n".repeat(100));
    var recorded =
        new RecordedFacts(List.of(), words(waivers), List.of(), Map.of(), Optional.empty());
    var facts =
        new RunFacts(
            FaultTimeline.of(history, Map.of()),
            Expectations.standard(),
            List.of(),
            Duration.ZERO,
            new UndetectableSilences(
                    words(links).stream().map(name -> Link.parse(name).orElseThrow()).toList())
                .addedTo(LINKS.addedTo(recorded)));
    var anomalies = words(names).stream().map(name -> Anomaly.of(name, "", history.get(1)));

    var verdict = Judge.verdict(Verdict.of(anomalies.toList()), facts);

    assertThat(VerdictPolicy.outcome(verdict)).isEqualTo(outcome);
    assertThat(VerdictPolicy.findings(verdict))
        .extracting(Gap::code)
        .isEqualTo(
            verdict.counts().containsKey("no-progress") || names.isEmpty()
                ? List.of()
                : List.of("silence-undetectable:app->db"));
    assertThat(verdict.counts().containsKey("duplicate-effect"))
        .isEqualTo(names.contains("duplicate-effect"));
  }
}
