package orders;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A warehouse that always works, and records its shipments. Ordeal injects its failures. */
final class WarehouseStub implements AutoCloseable {
  private final HttpServer server;
  private final List<String> shipments = new ArrayList<>();
  private final Set<String> keys = new HashSet<>();

  WarehouseStub() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/shipments/", this::ship);
    server.start();
  }

  InetSocketAddress address() {
    return server.getAddress();
  }

  /** Returns the order of each shipment. */
  synchronized List<String> shipments() {
    return List.copyOf(shipments);
  }

  private synchronized void ship(HttpExchange request) throws IOException {
    try (request) {
      request.getRequestBody().readAllBytes();
      String key = request.getRequestHeaders().getFirst("Idempotency-Key");
      if (key == null || keys.add(key)) {
        shipments.add(request.getRequestURI().getPath().substring("/shipments/".length()));
      }
      request.sendResponseHeaders(204, -1);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
