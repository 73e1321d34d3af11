package dev.ordeal.systems.counter;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.history.Op;
import dev.ordeal.systems.Repeating;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A client for the {@code Counters} workload that retries failed updates. */
public final class CounterClient implements AsyncClient {
  /** Longer than any pause, so that a paused node can still respond after it resumes. */
  private static final Duration TIMEOUT = ofSeconds(3);

  /** Clients without sessions, whose retries count as new requests. */
  public static final Client.Connector PLAIN = node -> new CounterClient(node.rpc(), false);

  /** Clients with sessions, whose retries are deduplicated. */
  public static final Client.Connector IN_SESSIONS = node -> new CounterClient(node.rpc(), true);

  private final Rpc rpc;
  private final boolean isInSession;
  private @Nullable Object session;
  private long serial;

  private CounterClient(Rpc rpc, boolean isInSession) {
    this.rpc = rpc;
    this.isInSession = isInSession;
  }

  @Override
  public CompletionStage<Op> begin(Op op) {
    Object key = op.value() instanceof List<?> named ? named.get(0) : "the only one";
    if (op.f().equals("read")) {
      return rpc.call(Map.of("type", "read", "key", key), TIMEOUT)
          .thenApply(response ->
              op.ok(op.value() == null ? count(response) : List.of(key, count(response))));
    }
    long amount = op.f().equals("increment") ? 1 : -1;
    return opened()
        .thenCompose(open -> {
          var request = new LinkedHashMap<String, @Nullable Object>(open);
          request.putAll(Map.of("type", "add", "key", key, "amount", amount));
          return Repeating.call(rpc, request, TIMEOUT);
        })
        .thenApply(response -> op.ok());
  }

  private static Object count(Map<String, @Nullable Object> response) {
    var count = response.get("value");
    return count == null ? 0L : count;
  }

  /**
   * Returns the session and serial number that identify a request, opening a session if necessary.
   */
  private CompletionStage<Map<String, @Nullable Object>> opened() {
    if (!isInSession) {
      return CompletableFuture.completedFuture(Map.of());
    }
    if (session != null) {
      return CompletableFuture.completedFuture(Map.of("session", session, "serial", ++serial));
    }
    return rpc.call(Map.of("type", "session"), TIMEOUT)
        .thenCompose(response -> {
          session = response.get("session");
          return opened();
        });
  }

  @Override
  public void close() {
    rpc.close();
  }
}
