package dev.ordeal.checkers.routes;

import static dev.ordeal.checkers.routes.RingHistory.failing;
import static dev.ordeal.checkers.routes.RingHistory.succeeding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the routing checker: which nodes must be reachable, how soon after a fault, and by which
 * paths. The four nodes form a ring.
 */
class RouteCheckersTest {
  private static final String CHECKER = "routes-within-1000ms-over-n1|n2,n2|n3,n3|n4,n4|n1";

  /** One of the two paths from n1 to n3 is cut for 4 s. */
  private static final String SCENARIO = "1000 cut n1|n2; 1000 n1>n3 -; 5000 heal n1|n2; ";

  /** The other path is found quickly. */
  private static final String FOUND = "1200 n1>n3 -; 1400 n1>n3 n1-n4-n3; 4000 n1>n3 n1-n4-n3; ";

  /** Another fault, during which every attempt succeeds. */
  private static final String HARMLESS = "10000 cut n3|n4; 13000 heal n3|n4; ";

  private static final String SILENCE = "1100 n1>n3 -; 1900 n1>n3 -; 2500 n1>n3 -; 3000 n1>n3 -; ";

  private static Verdict judged(String events) {
    return Checkers.named(CHECKER).orElseThrow().check(RingHistory.of(events));
  }

  private static void assertValid(Verdict verdict) {
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  private static void assertInconclusive(Verdict verdict, String reason) {
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains(reason);
  }

  @Test
  void finding_another_path_in_time_is_valid() {
    assertValid(judged(SCENARIO + FOUND));
  }

  @Test
  void repeated_failures_are_a_violation_if_another_path_was_intact() {
    var anomaly = judged(SCENARIO + SILENCE).anomalies().get(0);
    assertThat(anomaly.name()).isEqualTo("unreachable");
    assertThat(anomaly.because())
        .isEqualTo(
            "n1 could not reach n3 for 2.0 s (4 attempts), although the path n1-n4-n3 was intact");
    assertThat(anomaly.witness()).extracting(Op::f).contains("partition", "reach");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // There was no other path.
        "1010 cut n3|n4; 4990 heal n3|n4; ",
        // The other path leads through a node that is down or paused.
        "1010 kill n4; 4990 restart n4; ",
        "1010 pause n4; 4990 resume n4; ",
        // The source node itself is down.
        "1010 kill n1; 4990 restart n1; ",
        // The clients cannot reach the source node.
        "1010 cut n1|clients; 4990 heal n1|clients; ",
        // The topology changed again, so there was not enough time.
        "2000 cut n2|n3; 2100 heal n2|n3; ",
        // A link was slow, so it may not have been usable.
        "1500 slow n3|n4; 4500 heal-slow n3|n4; ",
        // An attempt in between succeeded.
        "2200 n1>n3 n1-n4-n3; ",
      })
  void repeated_failures_are_no_violation_without_a_path_or_enough_time(String more) {
    assertThat(judged(SCENARIO + SILENCE + more).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "bump-clock, 900 bump-clock n4; 5500 reset-clock n4",
    "bump-clock, 1900 bump-clock n4; 2500 reset-clock n4; 3400 bump-clock n4; 4200 reset-clock n4",
    "slow, 900 slow n3|n4; 5500 heal-slow n3|n4",
    "full-disk, 900 full-disk n4; 5500 free-disk n4"
  })
  void an_outage_during_a_fault_that_broke_no_link_is_inconclusive(String kind, String faults) {
    String throughout = failing("n1>n3", 1100, 5000);
    assertInconclusive(
        judged(SCENARIO + HARMLESS + throughout + faults),
        "n1 did not reach n3 between 1.0 s and 5.1 s, although a path seemed intact; the " + kind);
    assertValid(judged("1000 cut n1|n2; 5000 heal n1|n2; " + HARMLESS + faults));
  }

  @ParameterizedTest
  @CsvSource({
    // A routing bug can cause the same failures between neighbours as a broken link.
    "n4>n3, 900 slow n3|n4; 5500 heal-slow n3|n4",
    "n4>n1, 900 slow n3|n4; 5500 heal-slow n3|n4",
    "n4>n3, 900 full-disk n4; 5500 free-disk n4",
    // The node does not respond, but the fault cannot stop it.
    "n4>n4, 900 slow n4|clients; 5500 heal-slow n4|clients",
    "n4>n4, 900 bump-clock n4; 5500 reset-clock n4",
    // The node has stopped, but the route does not need it.
    "n2>n2, 900 full-disk n2; 5500 free-disk n2",
    // The fault that can stop the node covers only a part of the outage.
    "n4>n4, 900 bump-clock n4; 1000 full-disk n4; 2000 free-disk n4; 5500 reset-clock n4"
  })
  void other_failures_do_not_explain_an_outage(String pair, String faults) {
    String outage = failing("n1>n3", 1100, 5000) + failing(pair, 1100, 5000);
    outage += succeeding(pair, 5600, 10_000);
    assertInconclusive(judged(SCENARIO + HARMLESS + outage + faults), "n1 did not reach n3");
  }

  @Test
  void a_node_explains_an_outage_only_while_it_does_not_respond() {
    String events = SCENARIO + HARMLESS + "900 full-disk n4; 5500 free-disk n4; ";
    String node = failing("n4>n4", 1100, 2500) + succeeding("n4>n4", 2500, 5000);
    assertInconclusive(judged(events + node + failing("n1>n3", 1100, 5000)), "the full-disk");
    assertValid(
        judged(events + node + failing("n1>n3", 1100, 3500) + succeeding("n1>n3", 3500, 5000)));
  }

  @Test
  void a_node_that_responds_with_errors_has_not_stopped() {
    String events =
        SCENARIO
            + HARMLESS
            + "900 full-disk n4; 5500 free-disk n4; "
            + failing("n1>n3", 1100, 5000);
    String timeouts = failing("n4>n4", 1100, 5000);
    String recovery = "5050 n4>n4 n4; ";
    assertValid(judged(events + timeouts + recovery));
    assertInconclusive(judged(events + timeouts.replace("-", "error") + recovery), "the full-disk");
  }

  @Test
  void a_slow_client_link_explains_outages_only_if_no_response_arrives() {
    String events =
        HARMLESS
            + "1000 slow n1|clients; 5000 heal-slow n1|clients; "
            + failing("n1>n1", 1100, 5000)
            + failing("n1>n2", 1100, 5000)
            + failing("n1>n3", 1100, 5000)
            + succeeding("n1>n1", 5100, 10_000);
    assertValid(judged(events + failing("n1>n4", 1100, 5000)));
    assertInconclusive(judged(events), "n1 did not reach n1");
    String errors = failing("n1>n4", 1100, 5000).replace("-", "error");
    assertInconclusive(judged(events + errors), "n1 did not reach n1");
  }

  @Test
  void changes_of_another_link_do_not_hide_an_outage() {
    String flapping = "1900 cut n2|n3; 2700 heal n2|n3; 3500 cut n2|n3; 4300 heal n2|n3; ";
    assertValid(judged("1000 cut n1|n2; 5000 heal n1|n2; " + HARMLESS + flapping));
    assertInconclusive(
        judged(SCENARIO + HARMLESS + flapping + failing("n1>n3", 1100, 5000)),
        "while the topology changed elsewhere");
  }

  @Test
  void a_delayed_link_is_not_intact_before_its_ends_reach_each_other() {
    String events = SCENARIO + HARMLESS + "500 slow n3|n4; 900 heal-slow n3|n4; ";
    String outage = failing("n1>n3", 1100, 5000);
    String backlog = failing("n4>n3", 910, 5000);
    assertThat(judged(events + outage).validity()).isEqualTo(Validity.INVALID);
    assertInconclusive(judged(events + outage + backlog), "the slow fault");
  }

  @Test
  void a_node_that_does_not_run_reaches_not_even_itself() {
    var alone = "1600 n4>n4 -; 2600 n4>n4 -; 3000 n4>n4 -; 3100 n4>n4 -; ";
    assertValid(judged("1000 kill n4; 5000 restart n4; " + alone));
  }

  @Test
  void failures_that_random_loss_explains_are_no_violation() {
    String lossy = SCENARIO + RingHistory.lossy("n2>n4", 100, 6000);
    assertThat(judged(lossy + SILENCE).validity()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void a_single_lost_attempt_is_valid() {
    assertValid(judged(SCENARIO + "1200 n1>n3 n1-n4-n3; 2500 n1>n3 -; 4000 n1>n3 n1-n4-n3"));
  }

  @Test
  void a_detour_may_lose_more_than_the_other_routes() {
    String detour = RingHistory.lossy("n1>n3", 1100, 2000);
    String streak = "2200 n1>n3 -; 3100 n1>n3 -; 3200 n1>n3 -; 3300 n1>n3 -; 3400 n1>n3 -; ";
    assertThat(judged(SCENARIO + detour + streak + "3500 n1>n3 -; 3600 n1>n3 n1-n4-n3").anomalies())
        .isEmpty();
  }

  @Test
  void a_route_that_fails_intermittently_only_during_a_fault_is_inconclusive() {
    var verdict = judged(SCENARIO + RingHistory.lossy("n1>n3", 1100, 4900));
    assertInconclusive(verdict, "attempts of n1 to reach n3 failed between 2.1 s and 5.0 s");
  }

  @Test
  void an_attempt_that_overlaps_a_change_proves_nothing() {
    assertValid(judged(SCENARIO + FOUND + "4100 n1>n3 -; 4900 n1>n3 - 200; 4995 n1>n3 -; "));

    String twoFailures = SCENARIO + "1100 n1>n3 -; 3000 n1>n3 -; ";
    assertThat(judged(twoFailures + "4995 n1>n3 -").anomalies()).isEmpty();
    assertThat(judged(twoFailures + "4900 n1>n3 -").anomalies())
        .extracting(Anomaly::name)
        .containsExactly("unreachable");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The pair was not tried again.
        "",
        // It only failed.
        "1100 n1>n3 -",
        "3000 n1>n3 -",
        "1100 n1>n3 -; 1200 n1>n3 -; 1300 n1>n3 -",
        // The response arrived only after the heal.
        "1100 n1>n3 n1-n2-n3 4500",
        // The network may have rerouted at any time before the first success.
        "1100 n1>n3 n1-n4-n3 1700; 4000 n1>n3 n1-n4-n3",
        "1100 n1>n3 - 1000; 2100 n1>n3 n1-n4-n3 700",
        "990 n1>n3 - 3000; 4000 n1>n3 n1-n4-n3",
        "1100 n1>n3 -; 2500 n1>n3 -; 4000 n1>n3 n1-n4-n3"
      })
  void a_route_that_was_not_seen_to_converge_is_inconclusive_despite_other_faults(String attempts) {
    assertInconclusive(judged(SCENARIO + HARMLESS + attempts), "n1 did not reach n3 between 1.0 s");
  }

  @Test
  void a_route_that_worked_only_before_the_bound_is_inconclusive() {
    assertInconclusive(
        judged(SCENARIO + "1200 n1>n3 n1-n4-n3"), "n1 did not reach n3 between 1.2 s and 5.0 s");
  }

  @Test
  void a_route_that_was_not_seen_after_the_heal_is_inconclusive() {
    var verdict = judged(SCENARIO + FOUND + "5100 n1>n3 -; 9000 n1>n3 n1-n2-n3");
    assertInconclusive(verdict, "n1 did not reach n3 between 5.0 s and 9.0 s");
  }

  @Test
  void a_pair_that_never_succeeded_in_a_short_period_is_inconclusive() {
    var verdict = judged("1000 cut n1|n2; 1100 n1>n3 -; 2200 heal n1|n2; " + HARMLESS);
    assertInconclusive(verdict, "leave more time between changes");
  }

  @Test
  void too_few_failures_after_the_bound_are_inconclusive() {
    var verdict =
        judged(SCENARIO + "1200 n1>n3 n1-n4-n3; 2500 n1>n3 -; 3000 n1>n3 -; 3500 n1>n3 n1-n4-n3");
    assertInconclusive(verdict, "n1 failed to reach n3 at 2.5 s");
  }

  @Test
  void failures_soon_after_a_success_are_valid() {
    assertValid(judged(SCENARIO + FOUND + "4100 n1>n3 -; 4500 n1>n3 -; "));
  }

  @Test
  void a_long_wait_is_inconclusive_unless_another_client_succeeds() {
    String wait = SCENARIO + "2100 n1>n3 n1-n4-n3; 2200 n1>n3 - 2800; ";
    assertInconclusive(judged(wait), "waited longer than the bound for one response");
    assertValid(judged(wait + "3000 n1>n3 n1-n4-n3; 4000 n1>n3 n1-n4-n3"));
  }

  @Test
  void a_node_without_a_client_is_inconclusive() {
    var history = RingHistory.of(SCENARIO + FOUND, List.of("n1", "n2", "n3"));
    assertInconclusive(
        Checkers.named(CHECKER).orElseThrow().check(history),
        "no client of n4 tried to reach n1: raise the concurrency to at least 4");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The nodes are not neighbours.
        "1000 cut n1|n3; 5000 heal n1|n3",
        "1000 cut n2|clients; 5000 heal n2|clients",
        // The ring is split into two pairs of neighbours.
        "1000 cut n1|n2; 1002 cut n3|n4; 5000 heal n1|n2; 5002 heal n3|n4",
        // The cut is too short.
        "1000 cut n1|n2; 2400 heal n1|n2"
      })
  void a_run_without_a_lasting_detour_is_inconclusive(String faults) {
    assertInconclusive(judged(faults), "no fault forced a detour for more than 1.5 s");
  }

  @Test
  void without_redundant_links_any_broken_link_is_enough() {
    var line = RouteCheckers.within(Duration.ofSeconds(1), "n1|n2,n2|n3,n3|n4");
    assertValid(line.check(RingHistory.of("1000 cut n1|n2; 5000 heal n1|n2")));
    assertInconclusive(
        line.check(RingHistory.of("1000 cut n1|n4; 5000 heal n1|n4")), "no fault broke a link");
  }

  @Test
  void after_everything_was_healed_all_are_reached_again() {
    var late = "6100 n1>n3 -; 6200 n1>n3 -; 6300 n1>n3 -; 6400 n1>n3 -; ";
    var verdict = judged(SCENARIO + FOUND + late);
    assertThat(verdict.anomalies()).extracting(Anomaly::name).containsExactly("unreachable");
  }

  @Test
  void a_path_that_visits_a_node_twice_is_a_loop() {
    var anomaly = judged(SCENARIO + FOUND + "1300 n1>n3 n1-n2-n1-n4-n3; ").anomalies().get(0);
    assertThat(anomaly.name()).isEqualTo("routing-loop");
    assertThat(anomaly.because())
        .isEqualTo("the path from n1 to n3 visits n1 twice: n1-n2-n1-n4-n3");
  }

  @Test
  void an_unknown_node_name_is_reported() {
    var verdict = judged(SCENARIO + FOUND + "1500 localhost>n3 n1-n4-n3");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .startsWith("node localhost is in none of the links, which connect [n1, n2");
  }

  @Test
  void the_name_specifies_the_bound_and_the_links() {
    assertThat(Checkers.named("routes-within-0ms-over-n1|n2")).isEmpty();
    assertThat(Checkers.named("routes-within-9ms-over-n1")).isEmpty();
    assertThatThrownBy(() -> RouteCheckers.within(Duration.ZERO, "n1|n2"))
        .hasMessageContaining("within must be at least 1 ms");
    assertThatThrownBy(() -> RouteCheckers.within(Duration.ofSeconds(1), "n1|n2,n3"))
        .hasMessageContaining("a link must name two different nodes, as in n1|n2, but was 'n3'");
  }
}
