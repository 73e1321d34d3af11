package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.ReusedCluster;
import org.junit.jupiter.api.AfterAll;

/** Runs the container conformance tests on a swarm of two engines. */
@RequiresSwarm
class SwarmConformanceIT extends ContainersConformance {
  private static final ReusedCluster STANDING =
      new ReusedCluster(TestNodes.backend(3).on(TestNodes.swarm()));

  @AfterAll
  static void close() {
    STANDING.close();
  }

  @Override
  Backend backend(int nodes) {
    return TestNodes.backend(nodes).on(TestNodes.swarm());
  }

  @Override
  ReusedCluster standing() {
    return STANDING;
  }
}
