package dev.ordeal.checkers.elections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which histories the leader election checkers report as having two leaders or no leader, and
 * which they must accept.
 */
class ElectionCheckersTest {
  private static final String EXCLUSIVE = "election-exclusive-within-1000ms";
  private static final String TERMS = "election-terms-within-1000ms";

  /**
   * Checks a history given in shorthand. {@code 100-110 n1:n2/3} means that n1 was queried at 100
   * ms and responded at 110 ms that n2 is the leader of term 3. Each response has its own client.
   * {@code 500 heal} is the final heal.
   */
  private static Verdict judged(String checker, String answers) {
    var lines = new java.util.TreeMap<Double, String>();
    int process = 0;
    for (String answer : answers.split(";")) {
      String[] parts = answer.strip().split("[ \\-:/]");
      if (parts[1].equals("heal")) {
        put(lines, parts[0], "nemesis invoke heal");
        put(lines, parts[0], "nemesis info heal");
        continue;
      }
      String term = parts.length > 4 ? " term " + parts[4] : "";
      put(lines, parts[0], "p" + process + " invoke leader");
      put(
          lines,
          parts[1],
          "p" + process++ + " ok leader node " + parts[2] + " leader " + parts[3] + term);
    }
    var text = new StringBuilder();
    lines.forEach((time, line) -> text.append("%.3fs %s\n".formatted(time / 1e3, line)));
    return Checkers.named(checker).orElseThrow().check(History.parse(text.toString()));
  }

  private static void put(java.util.Map<Double, String> lines, String ms, String line) {
    double time = Double.parseDouble(ms);
    while (lines.containsKey(time)) {
      time += 1e-6;
    }
    lines.put(time, line);
  }

  private static String convicted(Verdict verdict) {
    assertThat(verdict.anomalies()).as("%s", verdict).isNotEmpty();
    return verdict.anomalies().get(0).name();
  }

  @Test
  void two_lead_at_once_if_one_says_so_before_and_after_the_other() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n1; 20-30 n2:n2; 40-50 n1:n1");
    assertThat(convicted(verdict)).isEqualTo("split-brain");
    assertThat(verdict.anomalies().get(0).witness()).hasSize(6);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The second was elected when the first had stepped down.
        "0-10 n1:n1; 20-30 n2:n2; 40-50 n2:n2",
        // The operations overlap, so the nodes may have led one after the other.
        "0-30 n1:n1; 20-30 n2:n2; 40-50 n1:n1",
        "0-10 n1:n1; 20-50 n2:n2; 40-50 n1:n1",
        // n1 itself reports that it may have stepped down in between.
        "0-10 n1:n1; 20-30 n2:n2; 15-35 n1:n2; 40-50 n1:n1",
        // The interval is long enough for n1 to lose one election and win another.
        "0-10 n1:n1; 20-30 n2:n2; 600-610 n1:n1",
        // The terms show that n1 was elected again.
        "0-10 n1:n1/1; 20-30 n2:n2/2; 40-50 n1:n1/3",
        // A third node's view does not prove that n2 considered itself the leader.
        "0-10 n1:n1; 20-30 n3:n2; 40-50 n1:n1"
      })
  void two_that_may_have_led_in_turn_prove_nothing(String answers) {
    assertThat(judged(EXCLUSIVE, answers).validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void in_one_term_a_leader_leads_throughout_however_long_it_is() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n1/1; 2000-2010 n2:n2/2; 5000-5010 n1:n1/1");
    assertThat(convicted(verdict)).isEqualTo("split-brain");
  }

  @Test
  void two_leaders_in_one_term_are_two_too_many_whenever_they_were_seen() {
    var verdict = judged(TERMS, "0-10 n1:n1/7; 9000-9010 n2:n2/7");
    assertThat(convicted(verdict)).isEqualTo("two-leaders-in-one-term");
    assertThat(verdict.anomalies().get(0).because()).isEqualTo("n1 and n2 both lead in term 7");
  }

  @Test
  void an_old_leader_that_does_not_know_of_the_new_term_breaks_no_promise_of_terms() {
    var answers = "0-10 n1:n1/1; 20-30 n2:n2/2; 40-50 n1:n1/1";
    assertThat(judged(TERMS, answers).validity()).isEqualTo(Validity.VALID);
    assertThat(convicted(judged(EXCLUSIVE, answers))).isEqualTo("split-brain");
  }

  @Test
  void both_promises_can_be_asked_for_together() {
    String both = "election-exclusive-terms-within-1000ms";
    var inTurn = judged(both, "0-10 n1:n1/7; 20-30 n2:n2/7");
    assertThat(convicted(inTurn)).isEqualTo("two-leaders-in-one-term");
    var atOnce = judged(both, "0-10 n1:n1/1; 20-30 n2:n2/2; 40-50 n1:n1/1");
    assertThat(convicted(atOnce)).isEqualTo("split-brain");
  }

  @ParameterizedTest
  @CsvSource({"n1 n2, INVALID", "'', UNKNOWN"})
  void a_late_leader_is_a_violation_only_if_every_node_had_a_client(String nodes, Validity is) {
    var history =
        History.parse(
            """
            0.1s nemesis invoke heal {clients [%s] recovery-ms 20000}
            0.1s nemesis info heal
            0.2s p0 invoke leader
            0.3s p0 ok leader node n1 leader n2
            1.5s p0 invoke leader
            2.5s p0 info leader
            3.0s p1 invoke leader
            3.1s p1 ok leader node n2 leader n2
            """
                .formatted(nodes));
    assertThat(Checkers.named(EXCLUSIVE).orElseThrow().check(history).validity()).isEqualTo(is);
  }

  @Test
  void who_leads_in_no_term_cannot_be_judged_by_terms() {
    assertThat(judged(TERMS, "0-10 n1:n1").reason())
        .contains("n1 reports itself as leader without a term");
  }

  @ParameterizedTest
  @CsvSource({
    "no-leader, 0-10 n1:n1; 0-10 n2:n1; 100 heal; 200-210 n1:nil; 2000-2010 n1:nil; 2000-2010"
        + " n2:nil",
    "no-leader, 0-10 n1:n1; 0-10 n2:n1; 100 heal; 2000-2010 n1:n2; 2000-2010 n2:n1",
    "divergent-leaders, 0-10 n1:n1; 0-10 n2:n1; 100 heal; 2000-2010 n1:n1; 2000-2010 n2:n2"
  })
  void after_the_heal_the_nodes_must_agree_in_time(String anomaly, String answers) {
    assertThat(convicted(judged(EXCLUSIVE, answers))).isEqualTo(anomaly);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0-10 n1:n1; 100 heal; 200-210 n1:n2; 210-220 n2:n2",
        // Followers need not know the leader.
        "0-10 n1:n1; 100 heal; 200-210 n1:nil; 210-220 n2:n2",
        // The nodes agreed in time; the later responses belong to another election.
        "0-10 n1:n1; 100 heal; 200-210 n1:n1; 210-220 n2:n1; 3000-3010 n1:nil; 3000-3010 n2:nil"
      })
  void nodes_that_agree_in_time_are_acquitted(String answers) {
    var verdict = judged(EXCLUSIVE, answers);
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  @Test
  void nobody_knows_what_a_node_would_have_said_that_was_not_asked_in_the_end() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n1; 0-10 n2:n1; 100 heal; 2000-2010 n1:nil");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .contains("no response from n2 more than 1.0 s after the final heal");
  }

  @Test
  void a_leader_that_nobody_asked_may_lead_all_the_same() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n3; 100 heal; 2000-2010 n1:n3");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .contains("n1 reports n3 as leader, but no node of that name responded");
  }

  /** Node n1 is the leader, and either n1 or the follower n2 is paused. */
  @ParameterizedTest
  @CsvSource({"n1, 0", "n2, 1"})
  void faults_that_spare_every_leader_show_nothing(String paused, int gaps) {
    var history =
        """
        0.000s p0 invoke leader
        0.001s p0 ok leader node n1 leader n1
        0.002s p1 invoke leader
        0.003s p1 ok leader node n2 leader n1
        1.000s nemesis invoke pause id a
        1.001s nemesis info pause nodes [%s] bit true
        2.000s nemesis invoke resume id a
        2.001s nemesis info resume nodes [%1$s]
        """;
    var verdict =
        ElectionCheckers.exclusive(Duration.ofSeconds(1))
            .check(History.parse(history.formatted(paused)));
    assertThat(verdict.evidence().gaps()).hasSize(gaps);
  }

  @Test
  void a_name_tells_the_time_and_is_found_again() {
    var checker = ElectionCheckers.terms(Duration.ofSeconds(3));
    assertThat(checker.vocabulary().speaker()).contains("election-terms-within-3000ms");
    assertThat(Checkers.named("election-terms-within-0ms")).isEmpty();
    assertThatThrownBy(() -> ElectionCheckers.exclusive(Duration.ZERO))
        .hasMessageContaining("within must be at least 1 ms");
  }

  @Test
  void what_is_no_answer_ends_the_trial_with_a_cure() {
    var history = History.parse("0s p0 invoke leader\n1s p0 ok leader true\n");
    assertThat(ElectionCheckers.exclusive(Duration.ofSeconds(1)).check(history).reason())
        .contains("{node, leader, term}");
  }

  @Test
  void every_anomaly_has_a_witness_in_order() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n1; 5-15 n2:n2; 20-30 n2:n2; 25-35 n1:n1");
    for (Anomaly anomaly : verdict.anomalies()) {
      assertThat(anomaly.witness()).isSortedAccordingTo((a, b) -> a.index() - b.index());
    }
    assertThat(verdict.anomalies()).isNotEmpty();
  }
}
