package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.PacketConformance;
import dev.ordeal.harness.cluster.ReusedCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Runs the packet filter conformance tests on the container backend. */
@Tag("ci")
@NeedsEngine
class PacketNetworkIT extends PacketConformance {
  private static final ReusedCluster STANDING = new ReusedCluster(TestNodes.backend(3).packets());

  @Override
  protected ReusedCluster standing() {
    return STANDING;
  }

  @AfterAll
  static void close() {
    STANDING.close();
  }
}
