package dev.ordeal.checkers.detectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.Map;
import java.util.Map.Entry;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the failure detector checkers: which nodes must be suspected, which must be trusted again,
 * and the metrics of detection quality.
 */
class DetectorCheckersTest {
  private static final String CHECKER = "detector-within-1000ms";

  /** Node n2 is down from 1 s to 5 s, and the final heal is at 6 s. */
  private static final String SCENARIO = "1000 kill n2; 5000 restart n2; 6000 heal; ";

  /** Correct responses: n2 is suspected while it is down, and no node is suspected at the end. */
  private static final String GOOD =
      "500 n1: ; 2500 n1:n2; 4000 n1:n2; 7500 n1: ; 7500 n2: ; 8000 n1: ; 8000 n2: ";

  /**
   * Checks a history given as events with times in milliseconds. {@code 500 n1:n2 n3} means that n1
   * reported at 500 ms that it suspects n2 and n3. All other events are nemesis operations.
   */
  private static Verdict judged(String events) {
    var lines = new TreeMap<Integer, String>();
    int process = 0;
    for (String event : events.split(";")) {
      String[] words = event.strip().split(" ", 2);
      int at = Integer.parseInt(words[0]) * 10;
      while (lines.containsKey(at)) {
        at += 2;
      }
      String[] fields = words[1].split(":", -1);
      String who = fields.length > 1 ? "p" + process++ : "nemesis";
      lines.put(at, who + " invoke " + (fields.length > 1 ? "suspects" : invocation(words[1])));
      lines.put(at + 1, who + (fields.length > 1 ? result(fields) : " info " + done(words[1])));
    }
    var text = new StringBuilder();
    for (Entry<Integer, String> line : lines.entrySet()) {
      text.append("%.4fs %s\n".formatted(line.getKey() / 1e4, line.getValue()));
    }
    return Checkers.named(CHECKER).orElseThrow().check(History.parse(text.toString()));
  }

  private static String result(String[] fields) {
    return " ok suspects node " + fields[0] + " suspects [" + fields[1].strip() + "]";
  }

  private static String invocation(String faultText) {
    String f = faultText.split(" ")[0];
    return f.equals("heal")
        ? f
        : f
            + " id "
            + Map.of("restart", "kill", "resume", "pause", "heal-slow", "slow").getOrDefault(f, f);
  }

  private static String done(String faultText) {
    String[] words = faultText.split(" ");
    if (words.length > 2) {
      return faultText + " bit true";
    }
    return words.length == 1 ? words[0] : words[0] + " nodes [" + words[1] + "] bit true";
  }

  private static String violation(Verdict verdict) {
    assertThat(verdict.anomalies()).as("%s", verdict).isNotEmpty();
    return verdict.anomalies().get(0).name();
  }

  @Test
  void suspecting_crashed_nodes_and_trusting_live_ones_again_is_valid() {
    var verdict = judged(SCENARIO + GOOD);
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  @Test
  void a_crashed_node_must_be_suspected_within_the_time_bound() {
    var verdict = judged(SCENARIO + "4500 n1: ; " + GOOD);
    assertThat(violation(verdict)).isEqualTo("never-suspected");
    assertThat(verdict.anomalies().get(0).because()).contains("n1 does not suspect n2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The detection time has not elapsed yet.
        "1900 n1: ; ",
        // n1 itself was paused until shortly before.
        "3000 pause n1; 3500 resume n1; 4100 n1: ; 4800 n1:n2; ",
        // The query began before the restart, but n1 may have learnt of the restart before
        // responding.
        "4999 n1:n2; "
      })
  void a_missing_suspicion_before_the_time_bound_is_no_violation(String more) {
    var verdict = judged(SCENARIO + more + GOOD);
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  @Test
  void the_time_bound_starts_when_no_late_message_of_a_dead_node_can_arrive() {
    // The checker must not rely on a fault affecting most links of a node.
    String third = "4100 n3:n2; 7500 n3: ; 8000 n3: ; ";
    String slow =
        SCENARIO + third + "600 slow link {n1 [n2]} latency \"%s\"; 1200 heal-slow; 2400 n1: ; ";
    assertThat(judged(slow.formatted("900 ms") + GOOD).validity()).isEqualTo(Validity.VALID);
    assertThat(violation(judged(slow.formatted("50 ms") + GOOD))).isEqualTo("never-suspected");
  }

  @Test
  void a_running_node_that_never_responds_during_a_crash_is_inconclusive() {
    String silent = SCENARIO + "500 n3: ; 7500 n3: ; 8000 n3: ; ";
    var verdict = judged(silent + GOOD);
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("n3 never responded while another node had been down");

    String paused = "1500 pause n3; 4500 resume n3; ";
    assertThat(judged(silent + paused + GOOD).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_responsive_node_must_be_trusted_again_after_the_heal() {
    var results = "2500 n1:n2; 7500 n1:n2; 7600 n2: ; 8000 n1:n2; 8000 n2: ";
    assertThat(violation(judged(SCENARIO + results))).isEqualTo("suspected-for-ever");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The suspicion is withdrawn in the end.
        "2500 n1:n2; 7500 n1:n2; 7600 n2: ; 8000 n1: ; 8000 n2: ",
        // The history does not show whether n2 is still alive.
        "2500 n1:n2; 7100 n2: ; 7500 n1:n2; 8000 n1:n2"
      })
  void a_temporary_or_possibly_correct_suspicion_is_no_violation(String results) {
    assertThat(judged(SCENARIO + results).anomalies()).isEmpty();
  }

  @Test
  void an_unknown_node_name_is_reported() {
    var verdict = judged(SCENARIO + "2500 n1:localhost; 7500 n1: ; 7500 n2: ");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("localhost is suspected");
  }

  @Test
  void a_run_without_a_long_crash_is_inconclusive() {
    var verdict = judged("1000 kill n2; 1500 restart n2; 6000 heal; " + GOOD);
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("no node was down for more than 1.0 s");
  }

  /** Node n2 dies at 1 s and is permanently suspected from 1.4 s; n3 is wrongly suspected twice. */
  @Test
  void quality_is_reported_in_the_three_metrics_of_chen_toueg_and_aguilera() {
    var verdict =
        judged(
            SCENARIO
                + "500 n1: ; 1200 n1:n2; 1300 n1: ; 1400 n1:n2; 2000 n1:n2 n3; 2300 n1:n2;"
                + " 3000 n1:n2 n3; 3100 n1:n2; 7500 n1: ; 7500 n2: ; 7500 n3: ");
    assertThat(verdict.parts().get("suspicions").stats())
        .containsEntry("detection-time-ms", 400L)
        .containsEntry("mistakes", 2L)
        .containsEntry("mistake-recurrence-time-ms", 1000L)
        .containsEntry("mistake-duration-ms", 200L);
  }

  @Test
  void the_checker_name_specifies_the_time_bound() {
    assertThat(Checkers.named("detector-within-0ms")).isEmpty();
    assertThatThrownBy(() -> DetectorCheckers.within(Duration.ZERO))
        .hasMessageContaining("within must be at least 1 ms");
  }
}
