package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.trials.KilledTrials;
import dev.ordeal.harness.trials.RunningTrial;
import org.junit.jupiter.api.Tag;

/**
 * Tests that a process trial with disk and clock faults leaves nothing behind when a signal ends it
 * during a fault window.
 */
@Tag("ci")
class KilledProcessesIT extends KilledTrials {
  @Override
  protected void assertNothingIsLeftAfter(String signal) throws Exception {
    try (var trial = new RunningTrial("processes", folder)) {
      trial.awaitFaults();
      assertThat(trial.traces())
          .anyMatch(trace -> trace.contains("--name n1"))
          .anyMatch(trace -> trace.contains("--name n2"))
          .anyMatch(trace -> trace.contains("Reaper"))
          .anyMatch(trace -> trace.contains(" fuse"))
          .anyMatch(trace -> trace.startsWith("clock "))
          .anyMatch(trace -> trace.endsWith("/data"))
          .anyMatch(trace -> trace.endsWith("/clocks"));
      trial.end(signal);
      await()
          .atMost(RunningTrial.TIMEOUT)
          .untilAsserted(() -> assertThat(trial.traces()).isEmpty());
    }
  }
}
