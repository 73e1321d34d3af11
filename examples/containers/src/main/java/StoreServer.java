import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/**
 * A key-value store with one primary. PUT /kv/KEY writes a value, and GET /kv/KEY reads it.
 *
 * <p>The other nodes forward every request to the primary. With {@code STALE_READS=true}, a node
 * that cannot reach the primary serves reads from its cache, which violates linearizability.
 */
public final class StoreServer {
  private static final int TIMEOUT_MILLIS = 300;
  private static final byte[] MISSING = "null".getBytes();

  private final boolean isPrimary = "n1".equals(System.getenv("NAME"));
  private final boolean staleReads = Boolean.parseBoolean(System.getenv("STALE_READS"));
  private final String primary = System.getenv("PRIMARY");
  private final Map<String, byte[]> values = new ConcurrentHashMap<>();

  public static void main(String[] arguments) throws IOException {
    var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    var http = HttpServer.create(address, 0);
    http.createContext("/kv/", new StoreServer()::serve);
    http.setExecutor(Executors.newCachedThreadPool());
    http.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      boolean isWrite = exchange.getRequestMethod().equals("PUT");
      byte[] value = exchange.getRequestBody().readAllBytes();
      try {
        if (!isPrimary) {
          value = forward(path, isWrite, value);
          values.put(path, value);
        } else if (isWrite) {
          values.put(path, value);
        } else {
          value = values.getOrDefault(path, MISSING);
        }
      } catch (IOException unreachable) {
        if (isWrite || !staleReads) {
          exchange.sendResponseHeaders(503, -1);
          return;
        }
        value = values.getOrDefault(path, MISSING);
      }
      exchange.sendResponseHeaders(200, value.length);
      exchange.getResponseBody().write(value);
    }
  }

  /** Sends a request to the primary, and returns the value that it wrote or read. */
  private byte[] forward(String path, boolean isWrite, byte[] value) throws IOException {
    var request =
        (HttpURLConnection) URI.create("http://" + primary + path).toURL().openConnection();
    request.setConnectTimeout(TIMEOUT_MILLIS);
    request.setReadTimeout(TIMEOUT_MILLIS);
    if (isWrite) {
      request.setRequestMethod("PUT");
      request.setDoOutput(true);
      // Streaming prevents the JDK from silently repeating the write.
      request.setFixedLengthStreamingMode(value.length);
      request.getOutputStream().write(value);
    }
    try (var response = request.getInputStream()) {
      return response.readAllBytes();
    }
  }
}
