package dev.ordeal.systems;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Base class for tests that expect the same trial to detect a system's bug on all three backends:
 * simulation, processes and containers.
 */
@ExtendWith(OrdealExtension.class)
public abstract class ConvictedInEveryWorld {
  private final String system;

  /** Creates the tests for the system with the given name. */
  protected ConvictedInEveryWorld(String system) {
    this.system = system;
  }

  /** Runs a trial whose backend is already set, and asserts the expected anomaly. */
  protected abstract void convict(Trial trial);

  @Test
  void simulated(Trial trial) {
    convict(trial.on(Clusters.simulated(system)));
  }

  @Test
  @Tag("long")
  protected void processes(Trial trial) {
    convict(trial.on(Clusters.processes(system)));
  }

  @Test
  @Tag("long")
  @RequiresContainers
  void containers(Trial trial) {
    convict(trial.on(Clusters.containers(system)));
  }
}
