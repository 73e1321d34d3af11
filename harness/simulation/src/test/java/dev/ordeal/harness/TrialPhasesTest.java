package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.trials.RegisterNode;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Figure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the phase timings and metrics that nodes log are stored with the run and shown in the
 * verdict.
 */
class TrialPhasesTest {
  @TempDir private Path store;

  @Test
  void phases_that_nodes_print_are_stored_and_shown_with_the_verdict() {
    var backend =
        SimulatedBackend.of(3, name -> new LoggingNode(RegisterNode.correct().create(name)));
    var run = Registers.trial(store).on(backend).run().assertValid();
    assertThat(run.details()).contains("phases:      boot 3 times, p50 2.0 ms, p99 2.0 ms");
    var boot = StoredRun.open(run.directory()).conclusion().orElseThrow().phases().get(0);
    assertThat(boot.nodes()).containsOnlyKeys("n1", "n2", "n3");
    assertThat(boot.nodes().get("n2").max()).isEqualTo(Duration.ofMillis(2));
  }

  @Test
  void metrics_that_nodes_print_are_stored_and_shown_with_the_verdict() {
    var backend =
        SimulatedBackend.of(3, name -> new LoggingNode(RegisterNode.correct().create(name)));
    var run = Registers.trial(store).on(backend).run().assertValid();
    assertThat(run.details())
        .contains("metrics:     votes min 1, mean 2, max 3 of 3 nodes (3 samples)");
    assertThat(StoredRun.open(run.directory()).conclusion().orElseThrow().figures())
        .containsExactly(new Figure("votes", "3 nodes", 3, 1, 2, 3));
  }

  @Test
  void a_run_without_faults_also_reports_its_baseline_performance() {
    assertThat(Registers.trial(store).run().assertValid().details())
        .containsPattern(
            "baseline: +[0-9]+ successful operations/s without faults; latency p50 [0-9.]+ ms, p99"
                + " [0-9.]+ ms\n");
  }

  /** A node that logs a phase timing and a metric when it starts. */
  private record LoggingNode(SimulatedNode node) implements SimulatedNode {

    @Override
    public void start(SimulatedHost host) {
      node.start(host);
      host.log("n phase boot took 2.000ms");
      host.log("figure votes was " + host.name().substring(1) + " of 3 nodes");
    }

    @Override
    public boolean leads() {
      return node.leads();
    }

    @Override
    public void receive(String src, Map<String, @Nullable Object> body) {
      node.receive(src, body);
    }
  }
}
