package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.PacketConformance;
import dev.ordeal.harness.cluster.ReusedCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the packet filter conformance tests on the container backend. */
@Tag("long")
@NeedsEngine
class PacketNetworkIT extends PacketConformance {
  private static final ReusedCluster STANDING = new ReusedCluster(TestNodes.backend(3).packets());

  @Override
  protected ReusedCluster standing() {
    return STANDING;
  }

  @Test
  void a_partition_takes_effect_after_each_of_twenty_restarts() throws Exception {
    assertNoGapInRestarts(20);
  }

  @AfterAll
  static void close() {
    STANDING.close();
  }
}
