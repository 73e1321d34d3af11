package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.results.Samples;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the commands inspect a run whose checker is the user's own. */
class CustomRunsTest extends StoreCommands {
  private static final History HISTORY =
      History.parse(
          """
          1.0s p0 invoke count [shelf [7 north]]
          1.1s p0 ok count 9
          2.0s p1 invoke count [shelf [8 north]]
          2.1s p1 ok count 3
          3.0s p0 invoke count [shelf [7 north]]
          3.1s p0 ok count -1
          """);

  private static Anomaly anomaly(String name, String because, int at) {
    return Anomaly.of(name, because, HISTORY.get(at), HISTORY.get(at + 1));
  }

  @BeforeEach
  void storeRun() {
    var anomalies =
        List.of(
            anomaly("wrong-stock", "key 7: first reason", 0),
            anomaly("wrong-stock", "key 8: second reason", 2),
            anomaly("negative-stock", "key 7: third reason", 4));
    Samples.store(store(), "run", HISTORY)
        .conclude(Samples.judge(HISTORY, history -> Verdict.of(anomalies)));
  }

  @Test
  void show_explains_one_anomaly_of_each_kind_and_offers_all() {
    assertThat(ordeal("show", "run")).isEqualTo(ExitCode.INVALID);
    assertThat(out.toString())
        .contains("first reason", "third reason", "show --all explains 1 more")
        .doesNotContain("second reason");

    ordeal("show", "run", "--all");
    assertThat(out.toString()).contains("second reason");
  }

  @Test
  void the_key_of_a_verdict_is_a_filter() {
    ordeal("history", "run", "--key", "key 7");

    assertThat(err.toString()).isEmpty();
    assertThat(History.parse(out.toString())).hasSize(4).allMatch(op -> op.process() == 0);
  }
}
