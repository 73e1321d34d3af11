import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * POST /add adds one per idempotency key. GET /count returns the count, and GET /added the keys.
 *
 * <p>By default an HttpServer handles one request at a time, so duplicates cannot race.
 */
public final class CounterServer {
  private final Map<String, Long> responses = new LinkedHashMap<>();
  private final Consumer<String> journal;

  public CounterServer(List<String> keys, Consumer<String> journal) {
    keys.forEach(key -> responses.putIfAbsent(key, responses.size() + 1L));
    this.journal = journal;
  }

  public static void main(String[] arguments) throws IOException {
    var journal = new Journal(Path.of("added"));
    var counter = new CounterServer(journal.lines(), journal::append);
    var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    var http = HttpServer.create(address, 0);
    http.createContext("/", counter::serve);
    http.start();
  }

  public void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      String response =
          switch (exchange.getRequestURI().getPath()) {
            case "/add" -> "" + add(key == null ? "" + UUID.randomUUID() : key);
            case "/count" -> "" + responses.size();
            default -> String.join("\n", responses.keySet());
          };
      exchange.sendResponseHeaders(200, response.length());
      exchange.getResponseBody().write(response.getBytes());
    }
  }

  private long add(String key) {
    if (!responses.containsKey(key)) {
      journal.accept(key);
      responses.put(key, responses.size() + 1L);
    }
    return responses.get(key);
  }
}
