package dev.ordeal.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An HTTP server with lists of ids in memory. {@code POST /LIST/ID} adds an id unless the list has
 * it, or in any case with the query {@code again}. {@code GET /LIST} returns a list, and {@code GET
 * /queue} the orders after the last id in {@code offsets}.
 */
public final class Books {
  private final Map<String, List<String>> lists = new HashMap<>();

  private Books() {}

  /** Takes the port. */
  public static void main(String[] args) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    start(Integer.parseInt(args[0]));
  }

  static HttpServer start(int port) throws IOException {
    var server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 200);
    server.createContext("/", new Books()::serve);
    server.start();
    return server;
  }

  private List<String> list(String name) {
    return lists.computeIfAbsent(name, any -> new ArrayList<>());
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String[] path = exchange.getRequestURI().getPath().split("/", -1);
      List<String> ids = list(path[1]);
      if (path[1].equals("queue")) {
        int done = list("offsets").stream().mapToInt(list("orders")::indexOf).max().orElse(-1);
        ids = list("orders").subList(done + 1, list("orders").size());
      } else if (path.length > 2
          && (exchange.getRequestURI().getQuery() != null || !ids.contains(path[2]))) {
        ids.add(path[2]);
      }
      byte[] body = (path.length > 2 ? "" : String.join("\n", ids)).getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
