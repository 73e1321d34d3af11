package dev.ordeal.harness.cluster;

import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** A readiness check that may throw any exception, which counts as "not ready yet". */
@FunctionalInterface
public interface ReadyCheck extends Predicate<Node> {

  /** Returns whether the node is ready. */
  boolean isReady(Node node) throws Exception;

  /** Calls {@link #isReady}, and wraps a checked exception in a {@link CompletionException}. */
  @Override
  @SuppressWarnings("FunctionalInterfaceMethodChanged") // A Predicate cannot throw these at all.
  default boolean test(Node node) {
    try {
      return isReady(node);
    } catch (RuntimeException unchecked) {
      throw unchecked;
    } catch (Exception checked) {
      if (checked instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new CompletionException(checked);
    }
  }
}
