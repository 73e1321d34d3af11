package dev.ordeal.checkers.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ListOrderTest {
  private static final int PROCESSES = 40;

  private static Verdict verdict(History history) {
    var whole = TransactionCheckers.appends().check(history);
    return Objects.requireNonNull(whole.parts().get("strictly-serializable"));
  }

  private static Anomaly onlyAnomaly(String history) {
    assertThat(anomalies(history)).hasSize(1);
    return anomalies(history).get(0);
  }

  private static List<Anomaly> anomalies(String history) {
    Verdict verdict = verdict(Notation.parse(history));
    assertThat(verdict.stats().get("algorithm")).isEqualTo("dependency-graph");
    return verdict.anomalies();
  }

  @Test
  void two_transactions_that_miss_each_other_are_a_write_skew() {
    Anomaly skew =
        onlyAnomaly(
            """
            0.1s p1 invoke txn [[r a nil] [append b 1]]
            0.1s p2 invoke txn [[r b nil] [append a 2]]
            0.2s p1 ok txn [[r a nil] [append b 1]]
            0.2s p2 ok txn [[r b nil] [append a 2]]
            """);
    assertThat(skew.name()).isEqualTo("write-skew");
    assertThat(skew.because())
        .isEqualTo(
            "p1 read nothing from key a and missed 2, written by p2; p2 read nothing from key b and"
                + " missed 1, written by p1");
    assertThat(skew.witness()).hasSize(4);
  }

  @Test
  void a_violation_of_real_time_order_alone_is_named_as_such() {
    Anomaly late =
        onlyAnomaly(
            """
            0.1s p1 invoke txn [[append a 1]]
            0.1s p3 invoke txn [[r b nil] [r a nil]]
            0.2s p1 ok txn [[append a 1]]
            0.3s p2 invoke txn [[append b 2]]
            0.4s p2 ok txn [[append b 2]]
            0.5s p3 ok txn [[r b [2]] [r a nil]]
            """);
    assertThat(late.name()).isEqualTo("realtime-read-skew");
    assertThat(late.because())
        .isEqualTo(
            "p1 ended before p2 began; p3 read 2 from key b, written by p2; p3 read nothing from"
                + " key a and missed 1, written by p1");
  }

  @Test
  void an_anomaly_that_is_independent_of_real_time_is_reported_first() {
    List<Anomaly> all =
        anomalies(
            """
            0.1s p1 invoke txn [[r a nil] [append b 1]]
            0.1s p2 invoke txn [[r b nil] [append c 2]]
            0.1s p3 invoke txn [[r c nil] [append d 3]]
            0.1s p4 invoke txn [[r d nil] [append a 4]]
            0.1s p6 invoke txn [[r e nil] [r b nil]]
            0.2s p1 ok txn [[r a nil] [append b 1]]
            0.2s p2 ok txn [[r b nil] [append c 2]]
            0.2s p3 ok txn [[r c nil] [append d 3]]
            0.2s p4 ok txn [[r d nil] [append a 4]]
            0.3s p5 invoke txn [[append e 5]]
            0.4s p5 ok txn [[append e 5]]
            0.5s p6 ok txn [[r e [5]] [r b nil]]
            """);
    assertThat(all).extracting(Anomaly::name).containsExactly("write-skew", "realtime-read-skew");
    assertThat(all.get(0).witness()).hasSize(8);
  }

  @Test
  void hundreds_of_concurrent_and_often_indeterminate_transactions_need_no_search() {
    for (long seed = 1; seed <= 20; seed++) {
      Verdict verdict = verdict(crowded(seed));
      assertThat(verdict.validity()).as("seed %d: %s", seed, verdict).isEqualTo(Validity.VALID);
      assertThat(verdict.stats().get("algorithm")).isEqualTo("dependency-graph");
    }
  }

  /**
   * Returns a valid history with many concurrent transactions, about a fifth of which are
   * indeterminate.
   */
  private static History crowded(long seed) {
    var random = new SplittableRandom(seed);
    var lists = new HashMap<String, List<Object>>();
    var open = new HashMap<Integer, List<List<Object>>>();
    var ops = new ArrayList<Op>();
    int next = 0;
    for (long time = 0; time < 1_000; time++) {
      if (open.size() < PROCESSES && next < 300) {
        var steps = steps(random, next);
        ops.add(new Op(Op.UNPLACED, time, next, Op.Type.INVOKE, "txn", steps, null));
        open.put(next++, steps);
      } else if (!open.isEmpty()) {
        int process = List.copyOf(open.keySet()).get(random.nextInt(open.size()));
        var result = happened(lists, open.remove(process));
        var type = random.nextInt(5) == 0 ? Op.Type.INFO : Op.Type.OK;
        ops.add(new Op(Op.UNPLACED, time, process, type, "txn", result, null));
      }
    }
    return History.of(ops);
  }

  private static List<List<Object>> steps(SplittableRandom random, int number) {
    var steps = new ArrayList<List<Object>>();
    for (int i = 0; i < 4; i++) {
      String key = "k" + random.nextInt(5);
      long value = number * 4L + i;
      steps.add(
          random.nextBoolean() ? List.of("append", key, value) : List.of("r", key, List.of()));
    }
    return steps;
  }

  private static List<List<Object>> happened(
      Map<String, List<Object>> lists, List<List<Object>> steps) {
    var result = new ArrayList<List<Object>>();
    for (List<Object> step : steps) {
      String key = (String) step.get(1);
      List<Object> held = lists.getOrDefault(key, List.of());
      if (step.get(0).equals("append")) {
        var longer = new ArrayList<>(held);
        longer.add(step.get(2));
        lists.put(key, longer);
        result.add(step);
      } else {
        result.add(List.of("r", key, List.copyOf(held)));
      }
    }
    return result;
  }
}
