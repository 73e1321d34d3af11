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
@Tag("long")
@ExtendWith(OrdealExtension.class)
class DetectorSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;
  private static final String FIXED = "detector-fixed";
  private static final List<String> SOUND =
      List.of("detector-phi", "detector-timer", "detector-ask");

  @Test
  void simulated_detectors_with_one_time_out_are_convicted(Trial trial) {
    convict(trial, Clusters::simulated);
    Map<String, String> patient = Map.of("timeout-ms", "8000");
    var longer = DetectorTrials.patient(trial.on(Clusters.simulated(FIXED, patient)));
    Simulations.seeds().assertAnomaly(longer, "never-suspected", NEARLY_ALWAYS);
  }

  @Test
  void simulated_sound_detectors_are_acquitted(Trial trial) {
    acquit(trial, Clusters::simulated);
  }

  @Test
  void simulated_sound_detectors_are_acquitted_that_were_often_mistaken(Trial trial) {
    for (String system : SOUND) {
      Simulations.assertValid(
          DetectorTrials.mistaken(trial.on(Clusters.simulatedUnreliable(system))));
    }
  }

  @Test
  void simulated_sound_detectors_are_acquitted_that_were_restarted(Trial trial) {
    for (String system : SOUND) {
      Simulations.assertValid(DetectorTrials.restarted(trial.on(Clusters.simulated(system))));
    }
  }

  private static void convict(Trial trial, Function<String, Backend> world) {
    var impatient = DetectorTrials.impatient(trial.on(world.apply(FIXED)));
    Simulations.seeds().assertAnomaly(impatient, "suspected-for-ever", NEARLY_ALWAYS);
  }

  private static void acquit(Trial trial, Function<String, Backend> world) {
    for (String system : SOUND) {
      Simulations.assertValid(DetectorTrials.sound(trial.on(world.apply(system))));
    }
  }
}
