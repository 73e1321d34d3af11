package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.Run;
import java.util.ServiceLoader;

/**
 * Shrinks a run in which a random experiment failed. Shrinking builds and runs plans, so it lies
 * above them, and the harness finds it by {@link ServiceLoader}.
 */
public interface RunShrinker {
  /** Finds and reports a short plan that fails as the run did. */
  void shrink(Run failed);
}
