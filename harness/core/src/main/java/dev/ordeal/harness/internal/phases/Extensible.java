package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;

/**
 * A final generator that measures the system's progress, and can so extend the final phase. It
 * observes the deadline of its context by itself, and may take one more step after it. Both apply
 * only if it is not nested in another generator.
 */
public interface Extensible extends Generator {
  /** Returns until when more progress is to be expected, in nanoseconds since the trial began. */
  long stuckAt();

  /** Returns whether the system has done all that this generator waits for. */
  boolean isReached(Context context);

  /**
   * Returns a copy for a phase that will end the run, and must show every violation. It omits no
   * wait that a later phase would have made up for.
   */
  Extensible inFull();
}
