package dev.ordeal.systems.detector;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the trials of the failure detectors in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class DetectorSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;
  private static final String FIXED = "detector-fixed";
  private static final List<String> CORRECT =
      List.of("detector-phi", "detector-timer", "detector-ask");

  @Test
  void simulated_detectors_with_a_fixed_timeout_are_invalid(Trial trial) {
    assertInvalid(trial, Clusters::simulated);
    Map<String, String> longTimeout = Map.of("timeout-ms", "8000");
    var longer = DetectorTrials.longTimeout(trial.on(Clusters.simulated(FIXED, longTimeout)));
    Simulations.seeds().assertAnomaly(longer, "never-suspected", NEARLY_ALWAYS);
  }

  @Test
  void simulated_correct_detectors_are_valid(Trial trial) {
    assertValid(trial, Clusters::simulated);
  }

  @Test
  void simulated_correct_detectors_are_valid_after_many_false_suspicions(Trial trial) {
    for (String system : CORRECT) {
      Simulations.assertValid(
          DetectorTrials.mistaken(trial.on(Clusters.simulatedUnreliable(system))));
    }
  }

  @Test
  void simulated_correct_detectors_are_valid_after_restarts(Trial trial) {
    for (String system : CORRECT) {
      Simulations.assertValid(DetectorTrials.restarted(trial.on(Clusters.simulated(system))));
    }
  }

  private static void assertInvalid(Trial trial, Function<String, Backend> backends) {
    var fixedTimeout = DetectorTrials.fixedTimeout(trial.on(backends.apply(FIXED)));
    Simulations.seeds().assertAnomaly(fixedTimeout, "suspected-for-ever", NEARLY_ALWAYS);
  }

  private static void assertValid(Trial trial, Function<String, Backend> backends) {
    for (String system : CORRECT) {
      Simulations.assertValid(DetectorTrials.correct(trial.on(backends.apply(system))));
    }
  }
}
