package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.internal.containers.engine.Engine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NeedsEngine
@Tag("ci")
class ContainerConformanceIT extends ContainersConformance {
  private static final ReusedCluster STANDING = new ReusedCluster(TestNodes.backend(3));

  @AfterAll
  static void close() {
    STANDING.close();
  }

  @Test
  void direct_mode_is_detected_exactly_if_this_machine_has_the_bridge() throws Exception {
    var address = STANDING.take().nodes().get(0).address().getAddress();
    var networks = TestNodes.proxyContainers().get(0).getNetworkSettings().getNetworks();
    var network = String.valueOf(networks.values().iterator().next().getNetworkID());

    assertThat(address.isLoopbackAddress()).isNotEqualTo(Engine.find().isAttachedTo(network));
    TestNodes.assertApiIsPrivate();
  }

  @Override
  Backend backend(int nodes) {
    return TestNodes.backend(nodes);
  }

  @Override
  ReusedCluster standing() {
    return STANDING;
  }
}
