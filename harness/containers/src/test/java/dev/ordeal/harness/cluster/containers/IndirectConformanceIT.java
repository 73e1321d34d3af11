package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.ReusedCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/**
 * Runs the conformance tests in indirect mode, in which the test cannot reach the addresses of
 * containers, as with Docker Desktop and with rootless and remote engines.
 */
@Tag("ci")
@NeedsEngine
class IndirectConformanceIT extends ContainersConformance {
  private static final ReusedCluster STANDING = new ReusedCluster(TestNodes.backend(3).indirect());

  @AfterAll
  static void close() {
    STANDING.close();
  }

  @Override
  Backend backend(int nodes) {
    return TestNodes.backend(nodes).indirect();
  }

  @Override
  ReusedCluster standing() {
    return STANDING;
  }
}
