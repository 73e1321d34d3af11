package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.generator.Generator;

/** A final generator whose reads can also check the data between two faults. */
public interface Rereadable extends Generator {
  /** Returns whether checks under load see all that a final generator would. */
  static boolean isCoveredByChecks(Generator finalGenerator) {
    return finalGenerator instanceof Rereadable || finalGenerator instanceof LivenessProbe;
  }

  /** Returns the reads of such a check. */
  Generator reads();

  /** Returns whether those reads consume data, so that the main generator needs their events. */
  default boolean consumes() {
    return false;
  }
}
