package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import java.io.UncheckedIOException;

/** Starts a cluster, and releases all its resources if the start fails. */
public final class Opening {
  private Opening() {}

  /**
   * Starts the cluster and returns it. Closes it if the start fails.
   *
   * @throws SetupFailure if the start throws an {@code IllegalStateException} or {@code
   *     UncheckedIOException}
   */
  public static <C extends Cluster> C open(C cluster, Runnable bringUp) {
    try {
      bringUp.run();
      return cluster;
    } catch (IllegalStateException | UncheckedIOException failure) {
      closeAfter(failure, cluster);
      throw new SetupFailure(String.valueOf(failure.getMessage()), failure);
    } catch (RuntimeException | Error failure) {
      closeAfter(failure, cluster);
      throw failure;
    }
  }

  private static void closeAfter(Throwable failure, Cluster cluster) {
    try {
      cluster.close();
    } catch (RuntimeException second) {
      failure.addSuppressed(second);
    }
  }
}
