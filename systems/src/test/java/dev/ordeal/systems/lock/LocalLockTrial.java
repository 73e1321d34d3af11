package dev.ordeal.systems.lock;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects, without any fault, that {@code lock-local} violates mutual exclusion:
 * each node has its own mutex.
 */
@Tag("ci")
class LocalLockTrial extends BuggySystemTests {
  private static final String SYSTEM = "lock-local";

  LocalLockTrial() {
    super(SYSTEM, "mutual-exclusion");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return LockTrials.local(trial);
  }
}
