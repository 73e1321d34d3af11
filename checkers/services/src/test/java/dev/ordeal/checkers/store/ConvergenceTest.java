package dev.ordeal.checkers.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that {@link Convergence} requires all replicas of a key to be equal after the final heal,
 * and every key to have the same number of replicas.
 */
class ConvergenceTest {
  private static final String HEAL = "nemesis invoke heal\nnemesis info heal\n";

  private static String holds(int node, String result) {
    return "p%1$d invoke holds\np%1$d ok holds node n%1$d version 4 %2$s\n".formatted(node, result);
  }

  private static Verdict check(String... lines) {
    return new Convergence().check(History.parse(String.join("", lines)));
  }

  private static Anomaly broken(String... lines) {
    return check(lines).anomalies().get(0);
  }

  @Test
  void replicas_that_agree_are_valid() {
    var verdict =
        check(
            HEAL,
            holds(1, "entries {a \"2:x\" b \"1:y\"} roots {r1 77}"),
            holds(2, "entries {a \"2:x\" c \"5:z\"} roots {r1 77 r2 78}"),
            holds(3, "entries {b \"1:y\" c \"5:z\"} roots {r2 78}"));
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
    assertThat(verdict.stats()).containsEntry("copies", 6L);
  }

  @Test
  void copies_of_a_key_that_differ_are_shown_alone() {
    var anomaly =
        broken(
            HEAL,
            holds(1, "entries {a \"2:x\" b \"1:y\"}"),
            holds(2, "entries {a \"1:w\" b \"1:y\"}"));
    assertThat(anomaly.name()).isEqualTo("divergent-replicas");
    assertThat(anomaly.because())
        .isEqualTo("n1 has 2:x for key a, but n2 has 1:w, after the final heal");
    assertThat(anomaly.witness())
        .extracting(Op::toString)
        .containsExactly(
            "0.003s p1 ok holds node n1 version 4 entries {a \"2:x\"}",
            "0.005s p2 ok holds node n2 version 4 entries {a \"1:w\"}");
  }

  @Test
  void a_copy_that_is_missing_counts() {
    var anomaly =
        broken(
            HEAL,
            holds(1, "entries {a \"2:x\" b \"1:y\"}"),
            holds(2, "entries {a \"2:x\"}"),
            holds(3, "entries {}"));
    assertThat(anomaly.name()).isEqualTo("divergent-replicas");
    assertThat(anomaly.because())
        .isEqualTo(
            "key b is stored only on n1 after the final heal, but other keys have 2 replicas");
  }

  @ParameterizedTest
  @CsvSource({
    "'', node-unused",
    "{clients [n1 n2] recovery-ms 20000}, node-unused",
    "{clients [n1 n2 n3 n4] recovery-ms 20000}, final-state-unknown"
  })
  void a_copy_may_be_at_a_member_that_did_not_report(String heal, String code) {
    var verdict =
        check(
            "nemesis invoke heal %s\nnemesis info heal\n".formatted(heal),
            "p1 invoke placement\np1 ok placement node n1 version 4 members [n1 n2 n3 n4]"
                + " owned {n1 1.0} owners [n1]\n",
            holds(1, "entries {a \"2:x\" b \"1:y\"}"),
            holds(2, "entries {a \"2:x\"}"));
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
    assertThat(verdict.evidence().causes()).extracting(Gap::code).containsExactly(code);
  }

  @Test
  void trees_of_the_same_range_have_the_same_root() {
    var anomaly =
        broken(
            HEAL,
            holds(1, "entries {a \"2:x\"} roots {r1 77}"),
            holds(2, "entries {a \"2:x\"} roots {r1 78}"));
    assertThat(anomaly.because())
        .isEqualTo("the Merkle root of range r1 is 77 on n1, but 78 on n2, after the final heal");
  }

  @Test
  void views_of_the_ring_agree_too() {
    var anomaly =
        broken(
            HEAL,
            holds(1, "entries {}"),
            "p2 invoke holds\np2 ok holds node n2 version 5 entries {}\n");
    assertThat(anomaly.name()).isEqualTo("divergent-ring");
    assertThat(anomaly.because())
        .isEqualTo("n1 has version 4 of the ring, but n2 has version 5, after the final heal");
  }

  @Test
  void only_the_last_response_of_each_node_after_the_heal_counts() {
    var early = holds(1, "entries {a \"1:w\"}");
    var differs = holds(2, "entries {a \"2:x\"}");
    var agrees = holds(1, "entries {a \"2:x\"}");
    assertThat(check(early, HEAL, agrees, differs).validity()).isEqualTo(Validity.VALID);
    assertThat(check(HEAL, early, differs, agrees).validity()).isEqualTo(Validity.VALID);
    assertThat(check(HEAL, agrees, differs, early).validity()).isEqualTo(Validity.INVALID);
  }

  @Test
  void a_history_without_responses_is_unknown() {
    assertThat(check(HEAL, "p1 invoke holds\np1 fail holds ! down\n").validity())
        .isEqualTo(Validity.UNKNOWN);
    assertThat(check(holds(1, "entries {}")).reason())
        .startsWith("whether the replicas converge can only be decided after the final heal");
  }

  @Test
  void a_generator_can_query_whether_the_replicas_have_converged() {
    var history = History.parse(holds(1, "entries {a \"1:w\"}") + holds(2, "entries {a \"2:x\"}"));
    List<Op> results = history.oks("holds").toList();
    assertThat(Convergence.isReached(results)).isFalse();
    assertThat(Convergence.isReached(results.subList(0, 1))).isTrue();
  }
}
