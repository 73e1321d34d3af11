package dev.ordeal.harness.internal.clock;

import dev.ordeal.harness.internal.reaper.Cleanup;

/** The reaper's cleanup for the libfaketime state that remains after the test JVM was killed. */
public final class AbandonedClocks implements Cleanup {

  /** Called reflectively by the reaper. */
  public AbandonedClocks() {}

  /**
   * Removes the state of all processes that have ended.
   *
   * @param argument identifies the owner; ignored
   */
  @Override
  public void clean(String argument) {
    Faketime.sweep();
  }
}
