package dev.ordeal.checkers.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what follows from a failover that the first attempts of its step did not confirm. */
class StepRuleTest {
  private static final String STEP = "\"failover of db\"";
  private static final Map<String, String> PROBES =
      Map.of("reads", ProbeReason.ONLY_READS.text(), "idle", ProbeReason.NO_REQUESTS.text());

  private static String op(String f, String input, String output) {
    return "nemesis invoke %1$s {%2$s}\nnemesis info %1$s {%3$s}\n".formatted(f, input, output);
  }

  @ParameterizedTest
  @CsvSource({
    "reads reads reads, '', true",
    "idle reads idle, '', true",
    "reads reads reads confirmed, '', false",
    "idle idle idle, were idle, false",
    "reads encrypted reads, encrypted, false",
    "reads encrypted reads confirmed, encrypted, false"
  })
  void only_reads_excuse_it(String attempts, String cause, boolean isListed) {
    var text = new StringBuilder(op("agenda", "stepwise true", ""));
    for (String attempt : attempts.split(" ", -1)) {
      String probe =
          "bit %s, probe \"%s\""
              .formatted(attempt.equals("confirmed"), PROBES.getOrDefault(attempt, attempt));
      text.append(op("step", "name " + STEP, ""))
          .append(op("failover", "", "\"rest->db\" {db [app]}, bit false"))
          .append(op("end-failover", "", probe));
    }
    text.append(op("agenda", "omitted [], missed [" + STEP + "]", ""));
    var timeline =
        FaultTimeline.of(History.parse(text.toString()), Map.of("failover", "end-failover"));

    var evidence =
        StepRule.check(
            new RunFacts(
                timeline, Expectations.standard(), List.of(), Duration.ZERO, RecordedFacts.NONE));

    assertThat(evidence.gaps())
        .hasSize(cause.isEmpty() ? 0 : 1)
        .allMatch(gap -> gap.contains(cause));
    assertThat(evidence.notes()).hasSize(isListed ? 1 : 0);
    assertThat(new FaultTallies(timeline, true).gaps().isEmpty()).isEqualTo(isListed);
  }
}
