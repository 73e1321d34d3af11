import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A key-value store with a line protocol. Node 1 is the primary, and the others forward to it. The
 * arguments are the node's number, its host and port, and the host and port of the primary.
 *
 * <p>{@code GET key} returns the value or {@code NONE}, and {@code PUT key value} returns {@code
 * OK}. A node responds with {@code UNAVAILABLE} if it could not connect to the primary, and with
 * {@code TIMEOUT} if the primary did not respond.
 */
public final class KvServer {
  private static final Path LOG = Path.of("log");

  /** The bug: a node that cannot reach the primary returns the last value that it has seen. */
  private static final boolean STALE_READS = Boolean.parseBoolean(System.getenv("STALE_READS"));

  private final Map<String, String> values = new ConcurrentHashMap<>();
  private final boolean isPrimary;
  private final InetSocketAddress primary;

  private KvServer(boolean isPrimary, InetSocketAddress primary) throws IOException {
    this.isPrimary = isPrimary;
    this.primary = primary;
    if (Files.exists(LOG)) {
      Files.readAllLines(LOG).stream().map(l -> l.split(" ")).forEach(l -> values.put(l[0], l[1]));
    }
  }

  public static void main(String[] arguments) throws IOException {
    var primary = new InetSocketAddress(arguments[3], Integer.parseInt(arguments[4]));
    var server = new KvServer(arguments[0].equals("1"), primary);
    var host = InetAddress.getByName(arguments[1]);
    try (var listener = new ServerSocket(Integer.parseInt(arguments[2]), 0, host)) {
      while (true) {
        Socket socket = listener.accept();
        new Thread(() -> server.serve(socket)).start();
      }
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
      var out = new PrintWriter(socket.getOutputStream(), true);
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.matches("GET \\d+|PUT \\d+ \\d+")) {
          out.println(isPrimary ? apply(line.split(" ")) : forward(line));
        } else {
          out.println(line.equals("PING") ? "PONG" : "ERROR");
        }
      }
    } catch (IOException failure) {
      System.err.println("Closed a connection: " + failure);
    }
  }

  private synchronized String apply(String[] request) throws IOException {
    if (request[0].equals("GET")) {
      return values.getOrDefault(request[1], "NONE");
    }
    Files.writeString(LOG, request[1] + " " + request[2] + "\n", CREATE, APPEND, DSYNC);
    values.put(request[1], request[2]);
    return "OK";
  }

  private String forward(String line) {
    String key = line.split(" ")[1];
    boolean isRead = line.startsWith("GET");
    String error = "UNAVAILABLE";
    try (var client = new KvClient(primary, 300)) {
      error = "TIMEOUT";
      String response = client.request(line);
      if (isRead) {
        values.put(key, response);
      }
      return response;
    } catch (IOException failure) {
      return isRead && STALE_READS ? values.getOrDefault(key, "NONE") : error;
    }
  }
}
