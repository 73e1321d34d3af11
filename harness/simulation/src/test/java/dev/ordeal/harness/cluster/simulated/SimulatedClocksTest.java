package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.ClockConformance;
import dev.ordeal.harness.cluster.testnode.TestNode;

/** Runs the clock conformance tests on the simulated backend. */
class SimulatedClocksTest extends ClockConformance {

  @Override
  protected Backend backend(int nodes) {
    return SimulatedBackend.of(nodes, name -> new TestNode());
  }
}
