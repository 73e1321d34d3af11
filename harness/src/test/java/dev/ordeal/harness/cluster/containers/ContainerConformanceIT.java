package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.StandingCluster;
import dev.ordeal.harness.junit.RequiresContainers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

@RequiresContainers
@Tag("engine")
class ContainerConformanceIT extends ContainersConformance {
  private static final StandingCluster STANDING = new StandingCluster(TestNodes.backend(3));

  @AfterAll
  static void close() {
    STANDING.close();
  }

  @Override
  Backend backend(int nodes) {
    return TestNodes.backend(nodes);
  }

  @Override
  StandingCluster standing() {
    return STANDING;
  }
}
