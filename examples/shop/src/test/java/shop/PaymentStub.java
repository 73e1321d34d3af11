package shop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A payment provider that records its charges and refunds. Ordeal injects its failures. */
final class PaymentStub implements AutoCloseable {
  private final HttpServer server;
  private final List<Long> charges = new ArrayList<>();
  private final List<Long> refunds = new ArrayList<>();
  private final Set<String> keys = new HashSet<>();
  private final Set<Long> cancelled = new HashSet<>();

  PaymentStub() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/charges/", this::charge);
    server.createContext("/cancellations/", this::cancel);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the order of each charge. */
  synchronized List<Long> charges() {
    return List.copyOf(charges);
  }

  /** Returns the order of each refund. */
  synchronized List<Long> refunds() {
    return List.copyOf(refunds);
  }

  private synchronized void charge(HttpExchange request) throws IOException {
    long order = order(request);
    String key = request.getRequestHeaders().getFirst("Idempotency-Key");
    if (!cancelled.contains(order) && (key == null || keys.add(key))) {
      charges.add(order);
    }
    respond(request, cancelled.contains(order) ? 409 : 204);
  }

  private synchronized void cancel(HttpExchange request) throws IOException {
    long order = order(request);
    if (cancelled.add(order) && charges.contains(order)) {
      refunds.add(order);
    }
    respond(request, 204);
  }

  private static long order(HttpExchange request) {
    return Long.parseLong(request.getRequestURI().getPath().split("/")[2]);
  }

  private static void respond(HttpExchange request, int status) throws IOException {
    try (request) {
      request.getRequestBody().readAllBytes();
      request.sendResponseHeaders(status, -1);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
