package dev.ordeal.systems.lock;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Test;

/**
 * Tests that Ordeal detects, without any fault, that {@code lock-local} violates mutual exclusion:
 * each node has its own mutex.
 */
class LocalLockTrial extends BuggySystemTests {
  private static final String SYSTEM = "lock-local";

  LocalLockTrial() {
    super(SYSTEM, "mutual-exclusion");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return LockTrials.local(trial);
  }

  /** Runs in every build, so that one system of this family is always tested on real processes. */
  @Test
  @Override
  protected void processes(Trial trial) {
    super.processes(trial);
  }
}
