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

  private static final String SILENCE = "1100 n1>n3 -; 1900 n1>n3 -; 2500 n1>n3 -; 3000 n1>n3 -; ";

  /**
   * Checks a history given as events with times in milliseconds. {@code 500 n1>n3 n1-n2-n3} means
   * that n1 tried to reach n3 at 500 ms and succeeded by that path 10 ms later. A dash instead of a
   * path is a failed attempt. All other events are nemesis operations.
   */
  private static Verdict judged(String events) {
    var ops = new ArrayList<Op>();
    for (String event : events.split(";")) {
      if (!event.isBlank()) {
        String[] words = event.strip().split(" ");
        long at = Long.parseLong(words[0]) * 1_000_000;
        ops.addAll(
            words[1].contains(">")
                ? attempt(ops.size(), at, words[1].split(">"), words[2])
                : fault(at, words[1], words.length > 2 ? words[2] : ""));
      }
    }
    ops.sort(Comparator.comparingLong(Op::time));
    var history = History.builder();
    ops.forEach(history::add);
    return Checkers.named(CHECKER).orElseThrow().check(history.build());
  }

  private static List<Op> attempt(int process, long at, String[] pair, String way) {
    Op asked = Op.invoke("reach", Map.of("to", pair[1])).withProcess(process).withTime(at);
    var told = new HashMap<String, Object>(Map.of("from", pair[0], "to", pair[1]));
    Op failed = asked.fail("nobody answered").withValue(told);
    if (!way.equals("-")) {
      told.put("way", List.of(way.split("-")));
    }
    Op ended = way.equals("-") ? failed : asked.ok(told);
    return List.of(asked, ended.withTime(at + 10_000_000));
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

  @Test
  void who_finds_another_way_in_time_is_acquitted() {
    assertValid(judged(STORY + FOUND));
  }

  @Test
  void silence_convicts_where_another_way_was_whole() {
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
  void silence_convicts_nobody_who_had_no_way_or_no_time(String more) {
    assertThat(judged(STORY + SILENCE + more).anomalies()).isEmpty();
  }

  @Test
  void a_node_that_does_not_run_reaches_not_even_itself() {
    var alone = "1600 n4>n4 -; 2600 n4>n4 -; 3000 n4>n4 -; 3100 n4>n4 -; ";
    assertValid(judged("500 n1>n3 n1-n2-n3; 1000 kill n4; 5000 restart n4; " + alone));
  }

  @Test
  void failures_that_random_loss_explains_are_no_violation() {
    String lossy = "100 n1>n3 n1-n2-n3; 200 n1>n3 -; 300 n1>n3 n1-n2-n3; " + STORY;
    assertValid(judged(lossy + "1100 n1>n3 -; 1900 n1>n3 -; 2500 n1>n3 -; 4000 n1>n3 n1-n4-n3"));
    assertThat(judged(lossy + SILENCE).validity()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void an_attempt_that_was_under_way_as_something_changed_proves_nothing() {
    assertValid(judged(STORY + "1050 n1>n3 n1-n4-n3; 1100 n1>n3 -; 1900 n1>n3 -; 4995 n1>n3 -; "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"1100 n1>n3 -", "3000 n1>n3 -", "1100 n1>n3 -; 1200 n1>n3 -; 1300 n1>n3 -"})
  void a_fault_is_no_evidence_if_a_connected_pair_only_failed_during_it(String failures) {
    var verdict = judged(STORY + "4000 n1>n4 n1-n4; 6000 n1>n3 n1-n2-n3; " + failures);
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("n1 never reached n3 during a fault");
  }

  @Test
  void two_lost_attempts_are_no_silence() {
    assertValid(judged(STORY + "1200 n1>n3 n1-n4-n3; 3000 n1>n3 -; 3500 n1>n3 -; "));
  }

  @Test
  void after_everything_was_healed_all_are_reached_again() {
    var late = "6100 n1>n3 -; 6200 n1>n3 -; 6300 n1>n3 -; 6400 n1>n3 -; ";
    var verdict = judged(STORY + FOUND + late);
    assertThat(verdict.anomalies()).extracting(Anomaly::name).containsExactly("unreachable");
  }

  @Test
  void a_way_that_passes_a_node_twice_is_a_loop() {
    var anomaly = judged(STORY + FOUND + "1300 n1>n3 n1-n2-n1-n4-n3; ").anomalies().get(0);
    assertThat(anomaly.name()).isEqualTo("routing-loop");
    assertThat(anomaly.because())
        .isEqualTo("the path from n1 to n3 visits n1 twice: n1-n2-n1-n4-n3");
  }

  @Test
  void where_nothing_was_broken_for_long_nothing_is_shown() {
    var verdict = judged("500 n1>n3 n1-n2-n3; 1000 cut n1|n2; 1500 mend n1|n2; 4000 n1>n3 n1-n3");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains("no fault lasted more than 1.0 s");
  }

  @Test
  void who_calls_nodes_by_other_names_is_told_so() {
    var verdict = judged(STORY + FOUND + "1500 localhost>n3 n1-n4-n3");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason())
        .startsWith("node localhost is in none of the links, which connect [n1, n2");
  }

  @Test
  void the_time_and_the_links_are_told_by_the_name() {
    assertThat(Checkers.named("routes-within-0ms-over-n1|n2")).isEmpty();
    assertThat(Checkers.named("routes-within-9ms-over-n1")).isEmpty();
    assertThatThrownBy(() -> RouteCheckers.within(Duration.ZERO, "n1|n2"))
        .hasMessageContaining("within must be at least 1 ms");
    assertThatThrownBy(() -> RouteCheckers.within(Duration.ofSeconds(1), "n1|n2,n3"))
        .hasMessageContaining("a link must name two different nodes, as in n1|n2, but was 'n3'");
  }
}
