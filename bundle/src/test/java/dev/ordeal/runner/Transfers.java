package dev.ordeal.runner;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * An application that records each {@code POST /ID} in the {@link Books} as a note, a debit and a
 * credit, while its client waits. It repeats each request until that succeeds.
 */
public final class Transfers {
  private final String books;

  private Transfers(String books) {
    this.books = books;
  }

  /**
   * Takes its port, the address of the books, and whether a start completes the transfers that have
   * only their debit.
   */
  public static void main(String[] args) throws IOException {
    var app = new Transfers(args[1]);
    if (Boolean.parseBoolean(args[2])) {
      var open = new ArrayList<>(app.send("GET", "/debits"));
      open.removeAll(app.send("GET", "/credits"));
      open.forEach(id -> app.send("POST", "/credits/" + id));
    }
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0])), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            if (exchange.getRequestMethod().equals("POST")) {
              app.transfer(exchange.getRequestURI().getPath());
            }
            exchange.sendResponseHeaders(204, -1);
          }
        });
    server.start();
  }

  private void transfer(String id) {
    Stream.of("/notes", "/debits", "/credits").forEach(list -> send("POST", list + id));
  }

  private List<String> send(String method, String path) {
    var response = Warehouse.call(method, books, path);
    while (response.status() != 200) {
      response = Warehouse.call(method, books, path);
    }
    return response.lines();
  }
}
