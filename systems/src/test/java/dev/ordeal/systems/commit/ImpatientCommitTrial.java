package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the bug of {@code 2pc-impatient}: a participant aborts on its own after
 * voting yes, while the others commit.
 */
@Tag("ci")
class ImpatientCommitTrial extends BuggySystemTests {
  ImpatientCommitTrial() {
    super("2pc-impatient", "fractured-commit");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return CommitTrials.impatient(trial);
  }
}
