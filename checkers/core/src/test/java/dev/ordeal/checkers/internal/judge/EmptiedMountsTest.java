package dev.ordeal.checkers.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EmptiedMountsTest {
  private static final String LOAD = "p0 invoke add\np0 ok add\n".repeat(100);
  private static final String MOUNTS = " tmpfs \"db:/data, db:/tmp\"";

  private static List<String> notes(String recorded, Verdict checked) {
    String kill = "nemesis invoke kill\nnemesis info kill {nodes [db] bit true" + recorded + "}\n";
    String restart = "nemesis invoke restart\nnemesis info restart\n";
    var history = History.parse(LOAD + kill + LOAD + restart + LOAD);
    var facts =
        new RunFacts(
            FaultTimeline.of(history, Map.of("kill", "restart")),
            Expectations.standard(),
            List.of(),
            Duration.ZERO,
            RecordedFacts.NONE);
    return Judge.verdict(checked, facts).evidence().notes().stream()
        .filter(note -> note.contains("tmpfs at db:/data, db:/tmp."))
        .toList();
  }

  @Test
  void only_a_run_that_does_not_pass_names_the_mounts_that_its_faults_emptied() {
    var lost = Verdict.of(List.of(Anomaly.of("lost-element", "", History.parse(LOAD).get(1))));
    assertThat(notes(MOUNTS, lost)).hasSize(1);
    assertThat(notes(MOUNTS, Verdict.unknown(Gap.Cause.OBSERVER_FAILED, "no table"))).hasSize(1);
    assertThat(notes(MOUNTS, Verdict.of(List.of()))).isEmpty();
    assertThat(notes("", lost)).isEmpty();
  }
}
