package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.Workload;
import dev.ordeal.harness.generator.Generator;

/**
 * Marks the two generators of a workload whose final phase leaves the system usable, and so can
 * check the recovery from a fault in the middle of a run. The main generator then also receives the
 * events of that phase, with a context that has a {@code finalPhase}.
 */
public interface Resumable extends Generator {
  /** Returns whether both generators of a workload have this mark. */
  static boolean is(Workload workload) {
    return workload.generator() instanceof Resumable
        && workload.finalGenerator() instanceof Resumable;
  }
}
