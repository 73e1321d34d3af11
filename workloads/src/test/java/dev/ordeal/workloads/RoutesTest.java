package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the {@link Routes} workload on three fully connected nodes whose clients return scripted
 * results.
 */
class RoutesTest {
  @TempDir private Path store;

  private static Workload over(Client.Connector connector) {
    return Routes.within(connector, Duration.ofMillis(300), "n1|n2", "n2|n3", "n3|n1");
  }

  @Test
  void who_does_not_reach_a_node_is_convicted_and_named() {
    var silent =
        over(
            node ->
                op -> {
                  if (node.name().equals("n1") && op.value().equals(Map.of("to", "n3"))) {
                    throw new IllegalStateException("no answer");
                  }
                  return op.ok();
                });
    var run = Trio.run(silent, store).assertAnomaly("unreachable");
    assertThat(run.verdict().anomalies().get(0).because()).startsWith("n1 could not reach n3");
  }

  @Test
  void a_way_in_a_circle_is_convicted() {
    var circle = Map.of("way", List.of("n1", "n2", "n1", "n3"));
    Trio.run(over(node -> op -> op.ok(circle)), store).assertAnomaly("routing-loop");
  }

  @Test
  void where_no_link_is_lost_nothing_shows_that_another_way_would_be_found() {
    var run = Trio.run(over(node -> op -> op.ok()), store);
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text()).contains("no fault lasted more than 0.3 s");
  }
}
