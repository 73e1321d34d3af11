package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.results.RunStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the obligations of a run whose backend cannot inject or verify a fault fully. */
@Tag("ci")
class UntestedEffectsTest extends SimulatedFaults {
  @ParameterizedTest
  @ValueSource(strings = {"power-loss one, every 2 s", "everything"})
  void the_loss_of_unsynced_writes_does_not_apply_without_disks(String plan) {
    assertThat(obligations(plan, without(Disks.class)))
        .filteredOn(one -> one.status() == Obligation.Status.NOT_APPLICABLE)
        .extracting(Obligation::subject)
        .contains("loss of unsynced writes");
  }

  @Test
  void a_partition_whose_traffic_cannot_be_observed_is_unverified() {
    assertThat(obligations("partition halves, every 2 s", without(Traffic.class)))
        .flatExtracting(Obligation::codes)
        .containsExactly("link-unverified:nodes");
  }

  @Test
  void a_partition_of_nodes_whose_direct_connections_cannot_be_observed_is_unverified() {
    var blind = new DirectTraffic(Set.of(), true);
    var cluster = new Lacking(testbed.cluster(), Map.of(Traffic.class, Optional.of(blind)));

    assertThat(obligations("partition halves, every 2 s", cluster))
        .flatExtracting(Obligation::codes)
        .contains("link-unverified:nodes");
  }

  @Test
  void a_backend_with_all_capabilities_meets_every_obligation() {
    assertThat(obligations("power-loss one, every 2 s; and partition clients", testbed.cluster()))
        .extracting(Obligation::status)
        .containsOnly(Obligation.Status.MET);
  }

  private List<Obligation> obligations(String plan, Cluster cluster) {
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
        .verdict()
        .evidence()
        .obligations();
  }

  private Cluster without(Class<?> missing) {
    return new ForwardingCluster(testbed.cluster()) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        return kind == missing ? Optional.empty() : super.capability(kind);
      }
    };
  }
}
