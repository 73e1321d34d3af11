package dev.ordeal.checkers.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the routing checker: which nodes must be reachable, how soon after a fault, and by which
 * paths. The four nodes form a ring.
 */
class RouteCheckersTest {
  private static final String CHECKER = "routes-within-1000ms-over-n1|n2,n2|n3,n3|n4,n4|n1";

  /** One of the two paths from n1 to n3 is cut for 4 s. */
  private static final String STORY = "500 n1>n3 n1-n2-n3; 1000 cut n1|n2; 5000 mend n1|n2; ";

  /** The other path is found quickly. */
  private static final String FOUND = "1200 n1>n3 -; 1400 n1>n3 n1-n4-n3; 4000 n1>n3 n1-n4-n3; ";

  /** Another fault that the route from n1 to n3 does not notice. */
  private static final String HARMLESS =
      "10000 cut n3|n4; 10100 n1>n3 n1-n2-n3; 10200 n1>n4 n1-n4; 13000 mend n3|n4; ";

  private static final String SILENCE = "1100 n1>n3 -; 1900 n1>n3 -; 2500 n1>n3 -; 3000 n1>n3 -; ";

  /**
   * Checks a history given as events with times in milliseconds. {@code 500 n1>n3 n1-n2-n3} means
   * that n1 tried to reach n3 at 500 ms and succeeded by that path 10 ms later. A dash instead of a
   * path is a failed attempt. A fourth word is another duration. All other events are nemesis
   * operations.
   */
  private static Verdict judged(String events) {
    var ops = new ArrayList<Op>();
    for (String event : events.split(";")) {
      if (!event.isBlank()) {
        String[] words = event.strip().split(" ");
        long at = Long.parseLong(words[0]) * 1_000_000;
        ops.addAll(
            words[1].contains(">")
                ? attempt(ops.size(), at, words)
                : fault(at, words[1], words.length > 2 ? words[2] : ""));
      }
    }
    ops.sort(Comparator.comparingLong(Op::time));
    var history = History.builder();
    ops.forEach(history::add);
    return Checkers.named(CHECKER).orElseThrow().check(history.build());
  }

  private static List<Op> attempt(int process, long at, String[] words) {
    String[] pair = words[1].split(">");
    String way = words[2];
    long millis = words.length > 3 ? Long.parseLong(words[3]) : 10;
    Op asked = Op.invoke("reach", Map.of("to", pair[1])).withProcess(process).withTime(at);
    var told = new HashMap<String, Object>(Map.of("from", pair[0], "to", pair[1]));
    Op failed = asked.fail("nobody answered").withValue(told);
    if (!way.equals("-")) {
      told.put("way", List.of(way.split("-")));
    }
    Op ended = way.equals("-") ? failed : asked.ok(told);
    return List.of(asked, ended.withTime(at + millis * 1_000_000));
  }

  private static List<Op> fault(long at, String deed, String whom) {
    String f =
        Map.of("cut", "partition", "mend", "heal-partition", "quicken", "heal-slow")
            .getOrDefault(deed, deed);
    Op asked = Op.invoke(f, Map.of("id", whom)).withProcess(Op.NEMESIS).withTime(at);
    Map<String, ?> done = Map.of("nodes", List.of(whom));
    if (whom.contains("|")) {
      String[] ends = whom.split("\\|");
      var deaf = Map.of(ends[0], List.of(ends[1]), ends[1], List.of(ends[0]));
      done = Map.of("one-pair", deaf, "bit", true);
    }
    return List.of(asked, asked.info("").withValue(done).withTime(at + 1_000_000));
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
    assertValid(judged(STORY + FOUND));
  }

  @Test
  void repeated_failures_are_a_violation_if_another_path_was_intact() {
    var anomaly = judged(STORY + SILENCE).anomalies().get(0);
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
        "1010 cut n3|n4; 4990 mend n3|n4; ",
        // The other path leads through a node that is down or paused.
        "1010 kill n4; 4990 restart n4; ",
        "1010 pause n4; 4990 resume n4; ",
        // The source node itself is down.
        "1010 kill n1; 4990 restart n1; ",
        // The clients cannot reach the source node.
        "1010 cut n1|clients; 4990 mend n1|clients; ",
        // The topology changed again, so there was not enough time.
        "2000 cut n2|n3; 2100 mend n2|n3; ",
        // A link was slow, so it may not have been usable.
        "1500 slow n3|n4; 4500 quicken n3|n4; ",
        // An attempt in between succeeded.
        "2200 n1>n3 n1-n4-n3; ",
      })
  void repeated_failures_are_no_violation_without_a_path_or_enough_time(String more) {
    assertThat(judged(STORY + SILENCE + more).anomalies()).isEmpty();
  }

  @Test
  void a_node_that_does_not_run_reaches_not_even_itself() {
    var alone = "1600 n4>n4 -; 2600 n4>n4 -; 3000 n4>n4 -; 3100 n4>n4 -; ";
    assertValid(judged("1100 n1>n3 n1-n2-n3; 1000 kill n4; 5000 restart n4; " + alone));
  }

  @Test
  void failures_that_random_loss_explains_are_no_violation() {
    String lossy = "100 n1>n3 n1-n2-n3; 200 n1>n3 -; 300 n1>n3 n1-n2-n3; " + STORY;
    assertValid(judged(lossy + "1100 n1>n3 -; 1900 n1>n3 -; 2500 n1>n3 -; 4000 n1>n3 n1-n4-n3"));
    assertThat(judged(lossy + SILENCE).validity()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void an_attempt_that_overlaps_a_change_proves_nothing() {
    assertValid(judged(STORY + "1050 n1>n3 n1-n4-n3; 1100 n1>n3 -; 1900 n1>n3 -; 4995 n1>n3 -; "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1100 n1>n3 -",
        "3000 n1>n3 -",
        "1100 n1>n3 -; 1200 n1>n3 -; 1300 n1>n3 -",
        // The attempt began before the fault was confirmed.
        "995 n1>n3 - 900"
      })
  void a_connected_pair_that_only_failed_is_inconclusive_despite_other_faults(String failures) {
    var verdict = judged(STORY + HARMLESS + "4000 n1>n4 n1-n4; 6000 n1>n3 n1-n2-n3; " + failures);
    assertInconclusive(verdict, "n1 never reached n3 between 1.0 s and 5.0 s");
  }

  @Test
  void a_pair_that_only_failed_after_the_heal_is_inconclusive() {
    var verdict = judged(STORY + FOUND + "5100 n1>n3 -; 7000 n1>n2 n1-n2; 4100 n1>n2 n1-n4-n3-n2");
    assertInconclusive(verdict, "n1 never reached n3 between 5.0 s and 7.0 s");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The network rerouted too late.
        "1100 n1>n3 -; 2500 n1>n3 -; 4000 n1>n3 n1-n4-n3",
        // The new route did not last.
        "1200 n1>n3 n1-n4-n3; 2500 n1>n3 -; 3500 n1>n3 -"
      })
  void too_few_failures_after_the_bound_are_inconclusive(String attempts) {
    assertInconclusive(judged(STORY + HARMLESS + attempts), "n1 failed to reach n3 at 2.5 s");
  }

  @Test
  void failures_soon_after_a_success_are_valid() {
    assertValid(judged(STORY + "2900 n1>n3 n1-n4-n3; 3000 n1>n3 -; 3500 n1>n3 -; "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The response arrived only after the heal.
        "1100 n1>n3 n1-n2-n3 4500",
        // The response arrived when the network had rerouted.
        "1100 n1>n3 n1-n4-n3 3000",
        // The network may have rerouted at any time before the timeout.
        "990 n1>n3 - 3000; 4000 n1>n3 n1-n4-n3",
        // The client waited for another destination.
        "1050 n1>n4 n1-n4; 1100 n1>n4 - 3000; 4200 n1>n3 n1-n4-n3"
      })
  void a_wait_that_hides_a_late_route_is_inconclusive(String attempts) {
    assertInconclusive(judged(STORY + HARMLESS + attempts), "a client of n1 waited");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The timeout equals the bound.
        "1100 n1>n3 - 1005; 2200 n1>n3 n1-n4-n3",
        // Another client showed that the route had converged.
        "1100 n1>n3 - 3000; 1500 n1>n3 n1-n4-n3"
      })
  void a_wait_that_hides_nothing_is_valid(String attempts) {
    assertValid(judged(STORY + attempts));
  }

  @Test
  void one_fault_must_test_every_connected_pair() {
    String untried = STORY + "4000 n1>n4 n1-n4; ";
    assertInconclusive(judged(untried), "n1 did not reach n3 between 1.0 s and 5.0 s");
    assertValid(judged(untried + HARMLESS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1|n3", "n2|clients"})
  void a_fault_that_breaks_no_link_of_the_network_tests_nothing(String cut) {
    var verdict = judged("1000 cut %s; 3000 n1>n3 n1-n2-n3; 5000 mend %1$s".formatted(cut));
    assertInconclusive(verdict, "no fault broke a link between neighbours");
  }

  @Test
  void after_everything_was_healed_all_are_reached_again() {
    var late = "6100 n1>n3 -; 6200 n1>n3 -; 6300 n1>n3 -; 6400 n1>n3 -; ";
    var verdict = judged(STORY + FOUND + late);
    assertThat(verdict.anomalies()).extracting(Anomaly::name).containsExactly("unreachable");
  }

  @Test
  void a_path_that_visits_a_node_twice_is_a_loop() {
    var anomaly = judged(STORY + FOUND + "1300 n1>n3 n1-n2-n1-n4-n3; ").anomalies().get(0);
    assertThat(anomaly.name()).isEqualTo("routing-loop");
    assertThat(anomaly.because())
        .isEqualTo("the path from n1 to n3 visits n1 twice: n1-n2-n1-n4-n3");
  }

  @Test
  void a_fault_that_is_shorter_than_the_bound_tests_nothing() {
    var verdict = judged("500 n1>n3 n1-n2-n3; 1000 cut n1|n2; 1500 mend n1|n2; 4000 n1>n3 n1-n3");
    assertInconclusive(verdict, "for more than 1.0 s");
  }

  @Test
  void an_unknown_node_name_is_reported() {
    var verdict = judged(STORY + FOUND + "1500 localhost>n3 n1-n4-n3");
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
