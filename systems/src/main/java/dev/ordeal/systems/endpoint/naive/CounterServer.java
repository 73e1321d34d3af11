package dev.ordeal.systems.endpoint.naive;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;

/** POST /add adds one, and GET /count returns the count. */
public final class CounterServer {
  private long count;

  public static void main(String[] arguments) throws IOException {
    var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    var http = HttpServer.create(address, 0);
    http.createContext("/", new CounterServer()::serve);
    http.start();
  }

  public void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean isChange = exchange.getRequestMethod().equals("POST");
      byte[] response = Long.toString(isChange ? ++count : count).getBytes();
      exchange.sendResponseHeaders(200, response.length);
      exchange.getResponseBody().write(response);
    }
  }
}
