package dev.ordeal.systems;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Base class for tests that expect the same trial to detect a system's bug in simulation and on
 * processes. The conformance suite shows that containers behave like processes.
 */
@ExtendWith(OrdealExtension.class)
public abstract class BuggySystemTests {
  // A system that has lost data is polled until the recovery time is over, so keep that short.
  private static final Duration SIMULATED_RECOVERY = Duration.ofSeconds(5);

  private final String system;
  private final String[] anomalies;

  /** Creates the tests for the named system, whose bug must show as one of the anomalies. */
  protected BuggySystemTests(String system, String... anomalies) {
    this.system = system;
    this.anomalies = anomalies.clone();
  }

  /** Adds the workload and the faults that expose the bug. */
  protected abstract Trial exposing(Trial trial);

  @Test
  void simulated(Trial trial) {
    exposing(trial.on(Clusters.simulated(system)).recovery(SIMULATED_RECOVERY))
        .run()
        .assertAnomaly(Set.of(anomalies));
  }
}
