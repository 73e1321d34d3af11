package dev.ordeal.nemesis.explore;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Counting;
import dev.ordeal.nemesis.CountingTrials;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an exploration of real nodes that reuses its cluster. */
@Tag("ci")
class SharedClusterTest {
  @TempDir private Path runs;

  private record Tolerant(Client.Connector inner) implements RunConnector {
    @Override
    public Client.Connector forRun() {
      return inner;
    }

    @Override
    public Client connect(Node node) throws Exception {
      return inner.connect(node);
    }

    @Override
    public boolean toleratesOldData() {
      return true;
    }
  }

  /** Fails on the data of an earlier run, although the workload claims to tolerate it. */
  private static Verdict startsAtOne(History history) {
    var numbers = history.stream().filter(op -> op.type() == Op.Type.OK).toList();
    var values = numbers.stream().map(Op::value).collect(Collectors.toSet());
    return numbers.isEmpty() || (values.contains(1L) && values.size() == numbers.size())
        ? Verdict.valid()
        : Verdict.of(List.of(Anomaly.of("old-data", "the count is old", numbers.get(0))));
  }

  @Test
  void a_failure_that_only_a_reused_cluster_shows_is_not_reported_as_a_violation() {
    var setups = new AtomicInteger();
    Trial counting = CountingTrials.of(runs, Counting.Mode.CORRECT, Plan.calm());
    Workload ids = TrialAccess.workload(counting);
    var workload =
        new Workload(
            "ids",
            new Tolerant(ids.connector()),
            ids.generator(),
            ids.finalGenerator(),
            "from one",
            SharedClusterTest::startsAtOne);
    Trial trial =
        counting.workload(workload).setup(nodes -> setups.incrementAndGet()).time(ofSeconds(1));

    var result =
        Exploration.of(trial)
            .tolerating(FaultModel.of(FaultClass.PAUSE))
            .atMostRuns(1)
            .shrinkWithin(Duration.ZERO)
            .run(ofMinutes(10));

    assertThat(result.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(result.text()).contains("did not recur on a fresh one");
    assertThat(setups).as("the shared cluster, and three fresh ones").hasValue(4);
  }

  @Test
  void the_traits_give_a_class_to_kinds_that_the_search_does_not_know() {
    assertThat(Catalogue.classOf("http-error")).isEqualTo(FaultClass.MESSAGE_LOSS);
    assertThat(Catalogue.classOf("deploy")).isEqualTo(FaultClass.CRASH);
    assertThat(Catalogue.classOf("starve-cpu")).isEqualTo(FaultClass.OTHER);
  }
}
