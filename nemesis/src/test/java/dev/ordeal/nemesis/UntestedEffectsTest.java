package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.results.RunStore;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the verdict has a note when the backend lacks the capability to inject or verify a
 * fault fully.
 */
class UntestedEffectsTest extends SimulatedFaults {
  @ParameterizedTest
  @ValueSource(strings = {"power-loss one, every 2 s", "everything"})
  void a_power_loss_without_disks_is_reported_as_a_kill_in_the_first_note(String plan) {
    String verdict = verdict(plan, without(Disks.class));

    assertThat(verdict).contains("kill (instead of power-loss)");
    assertThat(verdict.lines().filter(line -> line.contains("note:")))
        .first()
        .asString()
        .contains("Unsynced writes were not tested");
  }

  @Test
  void a_partition_whose_traffic_cannot_be_observed_has_a_note() {
    assertThat(verdict("partition halves, every 2 s", without(Traffic.class)))
        .contains("It was not verified that the system uses the disturbed links");
  }

  @Test
  void a_partition_of_nodes_whose_direct_connections_cannot_be_observed_has_a_note() {
    var blind = new DirectTraffic(Set.of(), true);
    var cluster = new Lacking(world.cluster(), Map.of(Traffic.class, Optional.of(blind)));
    assertThat(verdict("partition halves, every 2 s", cluster))
        .contains(
            "not verified that the nodes communicate only through the proxies",
            "use .packets() to cut those too");
  }

  @Test
  void a_backend_with_all_capabilities_has_neither_note() {
    assertThat(verdict("power-loss one, every 2 s; and partition clients", world.cluster()))
        .contains("power-loss: ")
        .doesNotContain("instead of", "not tested", "not verified");
  }

  private String verdict(String plan, Cluster cluster) {
    var pings =
        new Workload(
            "pings",
            RpcClient.connector(ofMillis(100)),
            invoke("ping").repeat().stagger(ofMillis(20)),
            eachProcess(invoke("ping")),
            "none",
            history -> Verdict.valid());
    return Trial.named("untested")
        .on(cluster)
        .workload(pings)
        .faults(Plan.parse(plan))
        .time(ofSeconds(15))
        .seed(1)
        .store(RunStore.at(folder.resolve("runs")).withoutReports())
        .quiet()
        .run()
        .text()
        .replaceAll("\n {10,}", " ");
  }

  private Cluster without(Class<?> missing) {
    return new ForwardingCluster(world.cluster()) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return kind == missing ? Optional.empty() : super.capability(kind);
      }
    };
  }
}
