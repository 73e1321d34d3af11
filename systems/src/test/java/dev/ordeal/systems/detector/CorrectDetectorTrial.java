package dev.ordeal.systems.detector;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the three correct failure detectors pass under crashes, pauses and network faults. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class CorrectDetectorTrial {

  @ParameterizedTest
  @ValueSource(strings = {"detector-phi", "detector-timer", "detector-ask"})
  void simulated(String system, Trial trial) {
    DetectorTrials.correct(trial.on(Clusters.simulated(system))).run().assertValid();
  }
}
