package dev.ordeal.systems.endpoint;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.client.AsyncClient;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.history.Op;
import dev.ordeal.systems.Repeating;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Clients for the counter endpoints that retry after a timeout. They use HTTP, or messages in
 * simulation. Every attempt of an operation carries the same idempotency key.
 *
 * <p>They support the operations of the {@code Counters} and {@code Requests} workloads.
 */
public final class EndpointClient implements AsyncClient {
  private static final Duration TIMEOUT = ofSeconds(1);

  /** Clients for a simulated service. */
  public static final Client.Connector MESSAGES = node -> new EndpointClient(node.rpc());

  private final Rpc rpc;

  private EndpointClient(Rpc rpc) {
    this.rpc = rpc;
  }

  private static String method(Op op) {
    return path(op).equals("/add") ? "POST" : "GET";
  }

  private static String path(Op op) {
    return switch (op.f()) {
      case "increment", "request" -> "/add";
      case "effects" -> "/added";
      default -> "/count";
    };
  }

  /**
   * Returns the idempotency key: the value of a {@code request} operation, or a unique key for any
   * other operation.
   */
  private static String key(Op op) {
    return op.f().equals("request") ? "" + op.value() : op.process() + "." + op.time();
  }

  private static Op completion(Op op, String text) {
    return switch (op.f()) {
      case "increment" -> op.ok();
      case "effects" -> op.ok(text.lines().map(Long::valueOf).toList());
      case "request" -> op.ok(Map.of("count", Long.valueOf(text)));
      default -> op.ok(Long.valueOf(text));
    };
  }

  @Override
  public CompletionStage<Op> begin(Op op) {
    Map<String, ?> request =
        Map.of(
            "type",
            "http",
            "method",
            method(op),
            "path",
            path(op),
            "headers",
            Map.of("Idempotency-Key", key(op)));
    return Repeating.call(rpc, request, TIMEOUT)
        .thenApply(response -> completion(op, "" + response.get("text")));
  }

  @Override
  public void close() {
    rpc.close();
  }
}
