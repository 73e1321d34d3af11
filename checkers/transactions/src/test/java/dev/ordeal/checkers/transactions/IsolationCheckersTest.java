package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Cycle;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that each isolation level forbids the anomalies that define it, and that they are reported
 * under their usual names.
 */
class IsolationCheckersTest {

  private static final String LOST_UPDATE =
      """
      0.000s p0 invoke txn [[r x nil] [w x 1]]
      0.001s p1 invoke txn [[r x nil] [w x 2]]
      0.002s p0 ok     txn [[r x nil] [w x 1]]
      0.003s p1 ok     txn [[r x nil] [w x 2]]
      """;

  private static final String WRITE_SKEW =
      """
      0.000s p0 invoke txn [[r x nil] [w y 1]]
      0.001s p1 invoke txn [[r y nil] [w x 2]]
      0.002s p0 ok     txn [[r x nil] [w y 1]]
      0.003s p1 ok     txn [[r y nil] [w x 2]]
      """;

  private static final String LONG_FORK =
      """
      0.000s p0 invoke txn [[append x 1]]
      0.001s p1 invoke txn [[append y 2]]
      0.002s p2 invoke txn [[r x nil] [r y nil]]
      0.003s p3 invoke txn [[r x nil] [r y nil]]
      0.004s p0 ok     txn [[append x 1]]
      0.005s p1 ok     txn [[append y 2]]
      0.006s p2 ok     txn [[r x [1]] [r y []]]
      0.007s p3 ok     txn [[r x []] [r y [2]]]
      """;

  private static final String STALE_READ =
      """
      0.000s p0 invoke txn [[w x 1]]
      0.001s p0 ok     txn [[w x 1]]
      0.002s p1 invoke txn [[r x nil]]
      0.003s p1 ok     txn [[r x nil]]
      """;

  private static Verdict judge(Isolation level, String text) {
    return IsolationCheckers.any(level).check(History.parse(text));
  }

  private static List<String> names(Isolation level, String text) {
    return judge(level, text).anomalies().stream().map(Anomaly::name).toList();
  }

  @Test
  void snapshots_lose_no_update() {
    assertThat(names(Isolation.SNAPSHOT, LOST_UPDATE)).containsExactly("lost-update");
    assertThat(judge(Isolation.SNAPSHOT, LOST_UPDATE).anomalies().get(0).because())
        .isEqualTo(
            "p0 and p1 both read nothing from key x and overwrote it: neither saw the other's"
                + " write");
    assertThat(names(Isolation.PREFIX, LOST_UPDATE)).isEmpty();
  }

  @Test
  void snapshots_allow_a_write_skew_and_serializability_does_not() {
    assertThat(names(Isolation.SNAPSHOT, WRITE_SKEW)).isEmpty();
    assertThat(names(Isolation.SERIALIZABLE, WRITE_SKEW)).containsExactly("write-skew");
  }

  @Test
  void parallel_snapshots_allow_a_long_fork_and_one_snapshot_does_not() {
    assertThat(names(Isolation.PARALLEL_SNAPSHOT, LONG_FORK)).isEmpty();
    assertThat(names(Isolation.SNAPSHOT, LONG_FORK)).containsExactly("long-fork");
  }

  @Test
  void only_real_time_levels_forbid_a_stale_read() {
    assertThat(names(Isolation.SERIALIZABLE, STALE_READ)).isEmpty();
    assertThat(names(Isolation.STRONG_SNAPSHOT, STALE_READ)).containsExactly("stale-read");
  }

  @Test
  void the_final_state_reveals_two_transactions_that_overwrote_each_other() {
    String left =
        """
        0.000s p0 invoke txn [[w x 1] [w y 1]]
        0.000s p1 invoke txn [[w x 2] [w y 2]]
        0.001s p0 ok     txn [[w x 1] [w y 1]]
        0.001s p1 ok     txn [[w x 2] [w y 2]]
        0.002s p2 invoke txn [[r x nil]]
        0.002s p3 invoke txn [[r y nil]]
        0.003s p2 ok     txn [[r x 1]]
        0.003s p3 ok     txn [[r y 2]]
        """;
    assertThat(names(Isolation.STRICT_SERIALIZABLE, left)).containsExactly("realtime-dirty-write");
    assertThat(names(Isolation.SERIALIZABLE, left)).isEmpty();
  }

  @Test
  void an_unknown_step_is_detected_after_similar_known_ones() {
    String known =
        """
        0.000s p0 invoke txn [[r x nil]]
        0.001s p0 ok     txn [[r x nil]]
        0.002s p0 invoke txn [[r y nil]]
        0.003s p0 ok     txn [[r y nil]]
        """;
    assertThat(judge(Isolation.SERIALIZABLE, known).validity()).isEqualTo(Validity.VALID);
    assertThat(judge(Isolation.SERIALIZABLE, known.replace("[[r y nil]]", "[[q y nil]]")).reason())
        .contains("a list of steps [f key value]");
  }

  @Test
  void one_kind_of_anomaly_does_not_hide_another() {
    String both =
        LOST_UPDATE
            + """
            0.010s p0 invoke txn [[r v nil] [w u 1]]
            0.011s p1 invoke txn [[r u nil] [w v 2]]
            0.012s p0 ok     txn [[r v nil] [w u 1]]
            0.013s p1 ok     txn [[r u nil] [w v 2]]
            """;
    assertThat(names(Isolation.SERIALIZABLE, both)).contains("lost-update", "write-skew");
  }

  @Test
  void a_verdict_lists_the_strongest_satisfied_and_weakest_violated_levels() {
    var stats = judge(Isolation.SERIALIZABLE, WRITE_SKEW).stats();
    assertThat(stats.get("keeps")).isEqualTo(List.of("strong-snapshot-isolation"));
    assertThat(stats.get("breaks")).isEqualTo(List.of("serializable"));
  }

  @Test
  void a_cycle_has_a_reason_at_each_step() {
    var cycles = Cycle.in(judge(Isolation.SERIALIZABLE, WRITE_SKEW));
    assertThat(cycles).hasSize(1);
    assertThat(cycles.get(0).steps())
        .extracting(Cycle.Step::because)
        .containsExactlyInAnyOrder(
            "p0 read nothing from key x and missed 2, written by p1",
            "p1 read nothing from key y and missed 1, written by p0");
  }

  @Test
  void two_updates_with_the_same_value_lose_one() {
    assertThat(names(Isolation.SNAPSHOT, LOST_UPDATE.replace("w x 2", "w x 1")))
        .containsExactly("lost-update");
  }

  @Test
  void a_bank_needs_a_level_that_loses_no_update() {
    assertThatThrownBy(() -> IsolationCheckers.bank(Isolation.READ_COMMITTED))
        .hasMessageContaining(
            "read-committed allows lost updates, so it cannot be checked with a bank");
  }

  @Test
  void a_run_finds_its_checker_again_by_name() {
    for (Isolation level : Isolation.values()) {
      assertThat(IsolationCheckers.named("isolation-" + level.word())).isPresent();
      if (level != Isolation.STRICT_SERIALIZABLE) {
        assertThat(IsolationCheckers.named(IsolationCheckers.name("list-append", level)))
            .isPresent();
      }
    }
  }
}
