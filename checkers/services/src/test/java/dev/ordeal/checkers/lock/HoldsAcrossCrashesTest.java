package dev.ordeal.checkers.lock;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoldsAcrossCrashesTest {
  /** Each step is an invocation, a completion, or both. */
  private static final Map<String, String> STEPS =
      Map.ofEntries(
          Map.entry("grant", "p0 invoke acquire; p0 ok acquire"),
          Map.entry("release", "p0 invoke release; p0 ok release"),
          Map.entry("failed-release", "p0 invoke release; p0 fail release"),
          Map.entry("lost-release", "p0 invoke release; p0 info release"),
          Map.entry(
              "orphan-release", "p3 invoke release {non-holder 0}; p3 ok release {non-holder 0}"),
          Map.entry("rejection", "p1 invoke acquire; p1 fail acquire"),
          Map.entry("request", "p1 invoke acquire"),
          Map.entry("response", "p1 fail acquire"),
          Map.entry("rival", "p2 invoke acquire"),
          Map.entry("rival-granted", "p2 ok acquire"),
          Map.entry("rival-lost", "p2 info acquire"),
          Map.entry("kill-n1", "nemesis invoke kill; nemesis info kill nodes [n1] bit true"),
          Map.entry("kill-n2", "nemesis invoke kill; nemesis info kill nodes [n2] bit true"),
          Map.entry("missed-kill", "nemesis invoke kill; nemesis info kill nodes [n1] bit false"),
          Map.entry("pause", "nemesis invoke pause; nemesis info pause nodes [n1] bit true"),
          Map.entry("heal", "nemesis invoke heal; nemesis info heal"));

  @ParameterizedTest
  @CsvSource({
    "grant kill-n1 heal rejection release, MET",
    "grant kill-n1 rejection release heal, MET",
    "grant request kill-n1 heal response release, MET",
    "grant kill-n1 failed-release heal rejection release, MET",
    "grant kill-n1 heal release grant kill-n1 heal rejection release, MET",
    "grant rejection kill-n1 heal release rejection, check-undecided:lock-state",
    "grant kill-n1 heal release grant kill-n2 heal rejection release, check-undecided:lock-state",
    "grant release kill-n1 heal rejection, NOT_APPLICABLE",
    "grant request kill-n1 response release heal, NOT_APPLICABLE",
    "grant kill-n1 heal rival rejection release rival-granted, NOT_APPLICABLE",
    "grant kill-n1 heal rival rejection rival-lost release, NOT_APPLICABLE",
    "grant kill-n1 heal rival rejection rival-lost rejection release, MET",
    "grant kill-n1 heal rejection rival rejection release rival-granted, MET",
    "grant kill-n1 heal rejection release rejection grant, check-undecided:lock-state",
    "grant kill-n1 heal rejection request release response grant, MET",
    "grant kill-n1 heal rejection release rival rejection rival-granted, MET",
    "grant kill-n1 rejection release rival rival-lost rejection, check-undecided:lock-state",
    "grant kill-n1 heal rejection release rejection rival rival-lost, check-undecided:lock-state",
    "grant kill-n1 rejection lost-release rejection, check-undecided:lock-state",
    "grant kill-n1 heal rejection lost-release rejection orphan-release, MET",
    "grant kill-n1 rejection lost-release rejection rival orphan-release rival-granted, MET",
    "grant kill-n1 rejection lost-release orphan-release rejection, check-undecided:lock-state",
    "grant missed-kill heal release, ''",
    "grant pause heal release, ''"
  })
  void a_hold_must_be_seen_after_a_crash(String steps, String expected) {
    var text = new StringBuilder();
    int second = 0;
    for (String step : steps.split(" ")) {
      for (String line : STEPS.get(step).split("; ")) {
        text.append(++second).append("s ").append(line).append('\n');
      }
    }

    History recorded = History.parse(text.toString());
    Evidence evidence =
        HoldsAcrossCrashes.in(
            NonHolderReleases.withoutMarked(recorded), FaultTimeline.inferred(recorded));

    var codes = evidence.causes().stream().map(Gap::code);
    var states = evidence.obligations().stream().map(Obligation::status).map(Enum::name);
    assertThat(Stream.concat(codes, states).collect(joining())).isEqualTo(expected);
  }
}
