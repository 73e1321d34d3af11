package dev.ordeal.systems;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Base class for tests that expect a correct system to pass in simulation and on processes. */
@ExtendWith(OrdealExtension.class)
public abstract class CorrectSystemTests {
  private final String system;

  /** Creates the tests for the system with the given name. */
  protected CorrectSystemTests(String system) {
    this.system = system;
  }

  /** Adds the workload and faults for the simulated backend, where long runs are cheap. */
  protected abstract Trial inSimulation(Trial trial);

  @Test
  void simulated(Trial trial) {
    inSimulation(trial.on(Clusters.simulatedUnreliable(system))).run().assertValid();
  }
}
