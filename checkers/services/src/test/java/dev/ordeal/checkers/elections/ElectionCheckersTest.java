package dev.ordeal.checkers.elections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which histories the leader election checkers report as having two leaders or no leader, and
 * which they must accept.
 */
class ElectionCheckersTest {
  static final String EXCLUSIVE = "election-exclusive-within-1000ms";
  static final String TERMS = "election-terms-within-1000ms";

  /**
   * Checks a history given in shorthand. {@code 100-110 n1:n2/3} means that n1 was queried at 100
   * ms and responded at 110 ms that n2 is the leader of term 3. Each response has its own client.
   * {@code 500 heal} is the final heal.
   */
  private static Verdict judged(String checker, String results) {
    var lines = new TreeMap<Double, String>();
    int process = 0;
    for (String result : results.split(";")) {
      String[] parts = result.strip().split("[ \\-:/]");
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
    return check(checker, lines);
  }

  static Verdict check(String checker, Map<Double, String> lines) {
    var text = new StringBuilder();
    lines.forEach((time, line) -> text.append("%.3fs %s\n".formatted(time / 1e3, line)));
    return Checkers.named(checker).orElseThrow().check(History.parse(text.toString()));
  }

  static void put(Map<Double, String> lines, String ms, String line) {
    double time = Double.parseDouble(ms);
    while (lines.containsKey(time)) {
      time += 1e-6;
    }
    lines.put(time, line);
  }

  private static void assertInconclusive(Verdict verdict, String reason) {
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains(reason);
  }

  private static String violation(Verdict verdict) {
    assertThat(verdict.anomalies()).as("%s", verdict).isNotEmpty();
    return verdict.anomalies().get(0).name();
  }

  @Test
  void two_leaders_overlap_if_one_claims_leadership_before_and_after_the_other() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n1; 20-30 n2:n2; 40-50 n1:n1");
    assertThat(violation(verdict)).isEqualTo("split-brain");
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
        // The terms show that n1 was elected again.
        "0-10 n1:n1/1; 20-30 n2:n2/2; 40-50 n1:n1/3",
        // A third node's view does not prove that n2 considered itself the leader.
        "0-10 n1:n1; 20-30 n3:n2; 40-50 n1:n1"
      })
  void leaders_that_may_have_been_consecutive_are_no_violation(String results) {
    assertThat(judged(EXCLUSIVE, results).validity()).isEqualTo(Validity.VALID);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The interval is long enough for n1 to lose one election and win another.
        "0-10 n1:n1; 20-30 n2:n2; 600-610 n1:n1",
        // This system visibly holds two elections in less than half a second.
        "0-10 n1:n1; 20-30 n2:n2; 22-32 n1:n2; 35-38 n2:n1; 40-50 n1:n1; 60-70 n2:n2; 80-90 n1:n1"
      })
  void a_possible_overlap_without_terms_is_inconclusive(String results) {
    assertInconclusive(
        judged(EXCLUSIVE, results), "n1 reports itself as leader before and after n2");
  }

  @Test
  void a_second_leader_of_a_term_that_only_a_follower_keeps_naming_is_inconclusive() {
    String brief = "0-10 n1:n1/2; 20-30 n3:n2/2; 40-50 n3:n2/2";
    String lasting = brief + "; 600-610 n3:n2/2";
    assertThat(judged(TERMS, brief).validity()).isEqualTo(Validity.VALID);
    assertThat(judged(TERMS, lasting + "; 300-310 n2:nil").validity()).isEqualTo(Validity.VALID);
    assertInconclusive(
        judged(TERMS, lasting), "n3 reports n2 as leader of term 2, but n1 reports n1");
  }

  @Test
  void in_one_term_a_leader_leads_throughout_however_long_it_is() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n1/1; 2000-2010 n2:n2/2; 5000-5010 n1:n1/1");
    assertThat(violation(verdict)).isEqualTo("split-brain");
  }

  @Test
  void two_leaders_in_one_term_are_a_violation_at_any_time() {
    var verdict = judged(TERMS, "0-10 n1:n1/7; 9000-9010 n2:n2/7");
    assertThat(violation(verdict)).isEqualTo("two-leaders-in-one-term");
    assertThat(verdict.anomalies().get(0).because()).isEqualTo("n1 and n2 both lead in term 7");
  }

  @Test
  void an_old_leader_unaware_of_the_new_term_does_not_violate_one_leader_per_term() {
    var results = "0-10 n1:n1/1; 20-30 n2:n2/2; 40-50 n1:n1/1";
    assertThat(judged(TERMS, results).validity()).isEqualTo(Validity.VALID);
    assertThat(violation(judged(EXCLUSIVE, results))).isEqualTo("split-brain");
  }

  @Test
  void both_guarantees_can_be_checked_together() {
    String both = "election-exclusive-terms-within-1000ms";
    var inTurn = judged(both, "0-10 n1:n1/7; 20-30 n2:n2/7");
    assertThat(violation(inTurn)).isEqualTo("two-leaders-in-one-term");
    var atOnce = judged(both, "0-10 n1:n1/1; 20-30 n2:n2/2; 40-50 n1:n1/1");
    assertThat(violation(atOnce)).isEqualTo("split-brain");
  }

  /** The clients with odd numbers use n2, if every node has a client. */
  @ParameterizedTest
  @CsvSource({
    "n1 n2, nil, p1, INVALID",
    // Clients may have moved to n2 only then.
    "'', nil, p1, UNKNOWN",
    // The request that failed went to a follower.
    "n1 n2, nil, p0, UNKNOWN",
    // The follower knew the leader in time.
    "n1 n2, n2, p1, UNKNOWN"
  })
  void a_late_leader_is_a_violation_only_if_it_failed_a_request_and_no_node_named_it(
      String nodes, String named, String failed, Validity is) {
    var history =
        History.parse(
            """
            0.1s nemesis invoke heal {clients [%s] recovery-ms 20000}
            0.1s nemesis info heal
            0.2s p0 invoke leader
            0.3s p0 ok leader node n1 leader %s
            1.5s %s invoke leader
            2.5s %3$s info leader
            3.0s p3 invoke leader
            3.1s p3 ok leader node n2 leader n2
            """
                .formatted(nodes, named, failed));
    assertThat(Checkers.named(EXCLUSIVE).orElseThrow().check(history).validity()).isEqualTo(is);
  }

  @ParameterizedTest
  @CsvSource({"n1, INVALID", "n1 n2, UNKNOWN", "'', UNKNOWN"})
  void the_lack_of_a_leader_is_a_violation_only_if_every_node_responded(String nodes, Validity is) {
    var history =
        History.parse(
            """
            0.1s nemesis invoke heal {clients [%s] recovery-ms 20000}
            0.1s nemesis info heal
            2.0s p0 invoke leader
            2.1s p0 ok leader node n1 leader nil
            """
                .formatted(nodes));
    assertThat(Checkers.named(EXCLUSIVE).orElseThrow().check(history).validity()).isEqualTo(is);
  }

  @ParameterizedTest
  @CsvSource({
    // Two nodes disagree while the third restarts.
    "200-210 n1:n1/1; 200-210 n2:n2/2; 5000-5010 n1:n2/2; 5100-5110 n3:n2/2, from 0.210s",
    // The request blocks until there is a leader.
    "200-5000 n1:n1/1, from 0.100s",
    "200-210 n1:n1/1; 300-310 n1:nil; 1200-1210 n1:nil, no longer from 0.210s",
    // The leader no longer responds.
    "200-210 n1:n1/1; 300-310 n2:nil; 5000-5010 n2:nil, from 0.210s"
  })
  void an_agreement_that_is_late_or_lost_is_inconclusive(String results, String reason) {
    assertInconclusive(judged(TERMS, "100 heal; " + results), reason);
  }

  @Test
  void a_leader_without_a_term_cannot_be_checked_by_terms() {
    assertThat(judged(TERMS, "0-10 n1:n1").reason())
        .contains("n1 reports itself as leader without a term");
  }

  @ParameterizedTest
  @CsvSource({
    "no-leader, 0-10 n1:n1; 0-10 n2:n1; 100 heal; 200-210 n1:nil; 2000-2010 n1:nil; 2000-2010"
        + " n2:nil",
    "no-leader, 0-10 n1:n1; 0-10 n2:n1; 100 heal; 2000-2010 n1:n2; 2000-2010 n2:n1",
    // The slow follower n2 does not postpone the deadline.
    "no-leader, 100 heal; 2000-2010 n1:nil; 5000-5010 n1:n1; 200-5100 n2:n1",
    "divergent-leaders, 0-10 n1:n1; 0-10 n2:n1; 100 heal; 2000-2010 n1:n1; 2000-2010 n2:n2"
  })
  void after_the_heal_the_nodes_must_agree_in_time(String anomaly, String results) {
    assertThat(violation(judged(EXCLUSIVE, results))).isEqualTo(anomaly);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0-10 n1:n1; 100 heal; 200-210 n1:n2; 210-220 n2:n2",
        // Followers need not know the leader.
        "0-10 n1:n1; 100 heal; 200-210 n1:nil; 210-220 n2:n2",
        // The nodes agreed in time; the later responses belong to another election.
        "100 heal; 200-210 n1:n1; 210-220 n2:n1; 1500-1510 n1:nil; 1600-1610 n2:n2",
        // A follower may restart slowly.
        "100 heal; 200-210 n1:n1; 2000-2010 n1:n1; 3000-3010 n2:n1",
        // It may then take over.
        "100 heal; 200-210 n1:n1; 2000-2010 n1:n1; 3000-3010 n2:n2; 3020-3030 n1:n2"
      })
  void timely_agreement_is_valid(String results) {
    var verdict = judged(EXCLUSIVE, results);
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  @Test
  void a_node_that_was_not_polled_in_the_final_phase_is_inconclusive() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n1; 0-10 n2:n1; 100 heal; 2000-2010 n1:nil");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .contains("no response from n2 more than 1.0 s after the final heal");
  }

  @Test
  void a_node_that_was_not_polled_may_still_be_the_leader() {
    var verdict = judged(EXCLUSIVE, "0-10 n1:n3; 100 heal; 2000-2010 n1:n3");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .contains("n1 reports n3 as leader, but no node of that name responded");
  }

  @ParameterizedTest
  @CsvSource({
    "n1 n2, n2 leader n2 term 2, ",
    "n1 n2, n1 leader n1 term 2, ",
    "n1 n2, n1 leader n1 term 1, FAULT_TOO_WEAK",
    "'', n2 leader n2 term 2, NODE_UNUSED"
  })
  void a_valid_run_needs_an_election_and_a_client_for_every_node(
      String nodes, String response, Gap.@Nullable Cause gap) {
    var history =
        """
        0.000s p0 invoke leader
        0.001s p0 ok leader node n1 leader n1 term 1
        1.000s nemesis invoke pause id a
        1.001s nemesis info pause nodes [n1] bit true
        2.000s nemesis invoke heal {clients [%s] recovery-ms 20000}
        2.001s nemesis info heal
        2.010s p0 invoke leader
        2.011s p0 ok leader node n1 leader nil
        2.100s p0 invoke leader
        2.101s p0 ok leader node %s
        """;
    var verdict =
        ElectionCheckers.terms(Duration.ofSeconds(1))
            .check(History.parse(history.formatted(nodes, response)));
    assertThat(verdict.evidence().causes())
        .extracting(Gap::cause)
        .isEqualTo(Stream.ofNullable(gap).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2", "nil"})
  void without_terms_a_leader_may_win_again_after_its_crash(String meanwhile) {
    var history =
        """
        0.000s p0 invoke leader
        0.001s p0 ok leader node n1 leader n1
        1.000s nemesis invoke kill id a
        1.001s nemesis info kill nodes [n1] bit true
        1.500s p1 invoke leader
        1.501s p1 ok leader node n2 leader %s
        2.000s nemesis invoke restart id a
        2.001s nemesis info restart nodes [n1]
        2.100s p0 invoke leader
        2.101s p0 ok leader node n1 leader n1
        """;
    var verdict =
        Checkers.named(EXCLUSIVE).orElseThrow().check(History.parse(history.formatted(meanwhile)));
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
    assertThat(verdict.evidence().gaps())
        .singleElement()
        .asString()
        .startsWith("No running leader was isolated");
  }

  @Test
  void the_checker_name_specifies_the_time_bound_and_resolves_to_the_checker() {
    var checker = ElectionCheckers.terms(Duration.ofSeconds(3));
    assertThat(checker.vocabulary().speaker()).contains("election-terms-within-3000ms");
    assertThat(Checkers.named("election-terms-within-0ms")).isEmpty();
    assertThatThrownBy(() -> ElectionCheckers.exclusive(Duration.ZERO))
        .hasMessageContaining("within must be at least 1 ms");
  }

  @Test
  void a_malformed_result_ends_the_trial_with_a_hint() {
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
