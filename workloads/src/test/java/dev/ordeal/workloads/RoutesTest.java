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
  void an_unreachable_pair_is_reported() {
    var silent =
        over(node ->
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
  void a_loop_is_reported() {
    var circle = Map.of("way", List.of("n1", "n2", "n1", "n3"));
    Trio.run(over(node -> op -> op.ok(circle)), store).assertAnomaly("routing-loop");
  }

  @Test
  void a_run_without_a_broken_link_is_inconclusive() {
    var run = Trio.run(over(node -> op -> op.ok()), store);
    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(run.text()).contains("no fault forced a detour");
  }

  @Test
  void a_client_tries_the_nodes_in_turn() {
    var destinations =
        Trio.run(over(node -> op -> op.ok()), store)
            .history()
            .operations()
            .filter(operation -> operation.process() == 0)
            .map(operation -> operation.invoke().value())
            .limit(9)
            .toList();
    assertThat(destinations.subList(0, 3)).doesNotHaveDuplicates();
    assertThat(destinations.subList(3, 9)).isEqualTo(destinations.subList(0, 6));
  }
}
