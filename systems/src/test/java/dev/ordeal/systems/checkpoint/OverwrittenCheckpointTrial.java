package dev.ordeal.systems.checkpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects the bugs of {@code checkpoint-overwritten}: it loses changes made since
 * the last checkpoint, and a crash can tear the checkpoint that it overwrites in place.
 */
@Tag("ci")
class OverwrittenCheckpointTrial extends BuggySystemTests {
  private static final String SYSTEM = "checkpoint-overwritten";

  OverwrittenCheckpointTrial() {
    super(SYSTEM, "lost-append");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return CheckpointTrials.restarts(trial);
  }

  @Test
  void simulated_restarts_while_it_saves(Trial trial) {
    CheckpointTrials.restartsWhileSaving(trial.on(Clusters.simulated(SYSTEM)))
        .run()
        .assertAnomaly("wrong-total");
  }
}
