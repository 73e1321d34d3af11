package dev.ordeal.systems.detector;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import dev.ordeal.systems.Clusters;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bugs of {@code detector-fixed}: with a short timeout it suspects a
 * paused node for ever, and with a long timeout it misses crashes.
 */
@Tag("ci")
class FixedDetectorTrial extends BuggySystemTests {
  private static final String SYSTEM = "detector-fixed";

  FixedDetectorTrial() {
    super(SYSTEM, "suspected-for-ever");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return DetectorTrials.fixedTimeout(trial);
  }

  @Test
  void simulated_with_a_longer_timeout(Trial trial) {
    var longTimeout = Clusters.simulated(SYSTEM, Map.of("timeout-ms", "8000"));
    DetectorTrials.longTimeout(trial.on(longTimeout)).run().assertAnomaly("never-suspected");
  }
}
