package dev.ordeal.systems.detector;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ConvictedInEveryWorld;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bugs of {@code detector-fixed}: with a short timeout it suspects a
 * paused node for ever, and with a long timeout it misses crashes.
 */
class FixedDetectorTrial extends ConvictedInEveryWorld {
  private static final String SYSTEM = "detector-fixed";

  FixedDetectorTrial() {
    super(SYSTEM, "suspected-for-ever");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return DetectorTrials.impatient(trial);
  }

  @Test
  void simulated_with_a_longer_time_out(Trial trial) {
    var patient = Clusters.simulated(SYSTEM, Map.of("timeout-ms", "8000"));
    DetectorTrials.patient(trial.on(patient)).run().assertAnomaly("never-suspected");
  }
}
