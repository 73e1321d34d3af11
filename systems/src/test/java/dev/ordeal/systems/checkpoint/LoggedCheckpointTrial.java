package dev.ordeal.systems.checkpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.CorrectSystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that {@code checkpoint-log}, which combines checkpoints with a log, loses no data when its
 * node is killed.
 */
@Tag("ci")
class LoggedCheckpointTrial extends CorrectSystemTests {
  LoggedCheckpointTrial() {
    super("checkpoint-log");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return CheckpointTrials.onDisks(trial);
  }
}
