package dev.ordeal.systems;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.RpcException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Retries a failed RPC request, as real clients do. */
public final class Repeating {
  private static final int AGAIN = 3;

  private Repeating() {}

  /** Sends a request up to four times. {@code timeout} is the timeout of each attempt. */
  public static CompletionStage<Map<String, @Nullable Object>> call(
      Rpc rpc, Map<String, ? extends @Nullable Object> request, Duration timeout) {
    return call(rpc, request, timeout, AGAIN);
  }

  /** Retries a request. A later definite failure does not override an earlier indeterminate one. */
  private static CompletionStage<Map<String, @Nullable Object>> call(
      Rpc rpc, Map<String, ? extends @Nullable Object> request, Duration timeout, int again) {
    var attempt = rpc.call(request, timeout);
    return again == 0
        ? attempt
        : attempt.exceptionallyCompose(failure ->
            call(rpc, request, timeout, again - 1)
                .exceptionallyCompose(
                    later -> CompletableFuture.failedFuture(worse(failure, later))));
  }

  private static Throwable worse(Throwable failure, Throwable later) {
    return isDefinite(failure) ? later : failure;
  }

  /** Returns whether a failure is definite, after unwrapping a {@code CompletionException}. */
  private static boolean isDefinite(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof RpcException refusal && refusal.definite();
  }
}
