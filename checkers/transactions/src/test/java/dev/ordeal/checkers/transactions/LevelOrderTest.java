package dev.ordeal.checkers.transactions;

import static dev.ordeal.checkers.transactions.Script.r;
import static dev.ordeal.checkers.transactions.Script.w;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that verdicts follow {@link Isolation#includes}, which is only a partial order. */
class LevelOrderTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_level_rejects_whatever_a_level_that_it_includes_rejects(boolean lists) {
    var outcomes = new HashSet<List<Isolation>>();
    for (int seed = 0; seed < PropertyTests.cases(40); seed++) {
      History history = withArbitraryReads(new SplittableRandom(seed), lists);
      List<Isolation> violated = violated(history);
      assertThat(violated)
          .as("seed %d", seed)
          .isEqualTo(
              Arrays.stream(Isolation.values())
                  .filter(level -> violated.stream().anyMatch(level::includes))
                  .toList());
      outcomes.add(violated);
    }
    assertThat(outcomes).hasSizeGreaterThan(4);
  }

  @Test
  void a_read_of_its_own_later_write_is_allowed_only_at_read_uncommitted() {
    assertThat(violated(new Script().ok(0, r("x", 1L), w("x", 1L)).history()))
        .hasSize(Isolation.values().length - 1)
        .doesNotContain(Isolation.READ_UNCOMMITTED);
  }

  @Test
  void a_read_of_another_clients_later_write_violates_only_real_time_order() {
    assertThat(violated(new Script().ok(0, r("x", 1L)).ok(1, w("x", 1L)).history()))
        .containsExactly(Isolation.STRONG_SNAPSHOT, Isolation.STRICT_SERIALIZABLE);
  }

  @Test
  void a_future_read_that_violates_session_order_is_shown_with_its_cycle() {
    History history =
        new Script().ok(0, r("x", 1L)).ok(0, w("y", 2L)).ok(1, r("y", 2L), w("x", 1L)).history();

    Anomaly anomaly = check(history, Isolation.READ_COMMITTED).anomalies().get(0);

    assertThat(anomaly.name()).isEqualTo("future-read");
    assertThat(anomaly.because()).contains("session order");
    assertThat(violated(History.of(anomaly.witness())))
        .contains(Isolation.READ_COMMITTED, Isolation.SESSION_SERIALIZABLE)
        .doesNotContain(Isolation.READ_COMMITTED_ONLY, Isolation.SERIALIZABLE);
  }

  private static Verdict check(History history, Isolation level) {
    Verdict verdict = IsolationCheckers.any(level).check(history);
    assertThat(verdict.validity()).as(verdict.reason()).isNotEqualTo(Validity.UNKNOWN);
    return verdict;
  }

  private static List<Isolation> violated(History history) {
    return Arrays.stream(Isolation.values())
        .filter(level -> check(history, level).validity() == Validity.INVALID)
        .toList();
  }

  /** Returns serial transactions, some of whose reads show any past or future version. */
  private static History withArbitraryReads(SplittableRandom random, boolean lists) {
    int[] keys = random.ints(10, 0, 2).toArray();
    int[] writes = random.ints(keys.length, 0, 2).toArray();
    long[] last = new long[2];
    for (int i = 0; i < keys.length; i++) {
      last[keys[i]] += writes[i];
    }
    long[] current = new long[2];
    var steps = new ArrayList<List<?>>();
    for (int i = 0; i < keys.length; i++) {
      int key = keys[i];
      long version = random.nextInt(3) == 0 ? random.nextLong(last[key] + 1) : current[key];
      Object value = lists ? LongStream.rangeClosed(1, version).boxed().toList() : version;
      steps.add(
          writes[i] == 1
              ? List.of(lists ? "append" : "w", "k" + key, ++current[key])
              : r("k" + key, version == 0 ? null : value));
    }
    var script = new Script();
    for (int i = 0; i < steps.size(); i += 2) {
      script.ok(random.nextInt(3), steps.get(i), steps.get(i + 1));
    }
    return script.history();
  }
}
