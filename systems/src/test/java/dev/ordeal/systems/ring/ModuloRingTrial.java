package dev.ordeal.systems.ring;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the bugs of {@code ring-modulo}, which places keys by hash modulo the
 * number of nodes: when a node leaves, its keys are lost and nearly all other keys move.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class ModuloRingTrial {
  private static final String SYSTEM = "ring-modulo";

  @Test
  void simulated(Trial trial) {
    RingTrials.modulo(trial.on(RingTrials.changing(Clusters.simulated(SYSTEM))))
        .run()
        .assertAnomaly("lost-write")
        .assertAnomaly("keys-moved");
  }
}
