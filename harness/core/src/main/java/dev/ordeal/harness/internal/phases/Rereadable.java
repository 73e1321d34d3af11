package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.generator.Generator;

/**
 * A final generator whose reads change nothing, so that they can also check the data between two
 * faults. Unlike a {@link Resumable} one, its main generator receives none of their events.
 */
public interface Rereadable extends Generator {
  /** Returns the reads of such a check. */
  Generator reads();
}
