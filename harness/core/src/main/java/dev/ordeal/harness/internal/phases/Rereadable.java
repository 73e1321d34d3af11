package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.generator.Generator;

/** A final generator whose reads can also check the data between two faults. */
public interface Rereadable extends Generator {
  /** Returns the reads of such a check. */
  Generator reads();

  /** Returns whether those reads consume data, so that the main generator needs their events. */
  default boolean consumes() {
    return false;
  }
}
