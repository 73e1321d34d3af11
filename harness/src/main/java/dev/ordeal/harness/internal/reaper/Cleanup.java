package dev.ordeal.harness.internal.reaper;

/**
 * A task that the reaper runs after the test process has ended. An implementation must have a
 * public no-argument constructor, and may depend only on its argument.
 */
@FunctionalInterface
public interface Cleanup {

  /** Removes the resource that the argument names. Does nothing if it no longer exists. */
  void clean(String argument) throws Exception;
}
