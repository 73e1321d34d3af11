package dev.ordeal.harness.client;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a client as a separate program on a node, so that faults affect the client too. Use it for
 * locks and sessions, whose holder can be paused or partitioned like any server. The program's main
 * method calls {@link #serve}, and is used as the command of a node:
 *
 * <pre>{@code
 * public static void main(String[] arguments) throws IOException {
 *   var lock = connect(arguments[1]);
 *   ClientProgram.serve(arguments[0], Client.on("acquire", op -> ...).on("release", op -> ...));
 * }
 * }</pre>
 *
 * <p>In a stack, declare that main class as a service that depends on the system under test, and
 * pass this service to {@code Stack.of} as the first argument. The following program listens for
 * operations at its first argument, and connects to the service {@code lock} at its second:
 *
 * <pre>{@code
 * Service.java("client", LockUser.class).dependsOn(lock).arguments("${address}", "${lock.address}")
 * }</pre>
 *
 * <p>The workload sends its operations to that program through {@link #connector}. They run one at
 * a time on a single thread, because a lock in a Java library belongs to the thread that acquired
 * it.
 */
public final class ClientProgram {
  private static final String VALUE = "value";

  /** Sends the value of an op in a single field, so that it need not be a map. */
  private static final Wording WORDING =
      new Wording() {
        @Override
        public @Nullable Object output(Op op, Map<String, @Nullable Object> response) {
          return response.containsKey(VALUE) ? response.get(VALUE) : op.value();
        }

        @Override
        public Map<String, @Nullable Object> request(Op op) {
          var request = new LinkedHashMap<String, @Nullable Object>();
          request.put("type", op.f());
          request.put("process", op.process());
          request.put(VALUE, op.value());
          return request;
        }
      };

  private final Client client;
  private final ExecutorService worker = Executors.newSingleThreadExecutor();

  private ClientProgram(Client client) {
    this.client = client;
  }

  /**
   * Returns a connector that forwards operations to nodes that {@linkplain #serve serve} a client.
   * The result of a successful {@code acquire} names the node under {@link
   * dev.ordeal.checkers.Lease#HOLDER_NODE}, unless it is a value other than a map.
   *
   * @param timeout how long to wait for the result of each operation
   */
  public static Client.Connector connector(Duration timeout) {
    Client.Connector rpc = RpcClient.connector(timeout, WORDING);
    return node -> new NodeHeldLock((AsyncClient) rpc.connect(node), node.name());
  }

  /**
   * Listens for operations and executes them with the given client. Blocks until the process ends.
   *
   * @param address the host and port to listen on, such as {@code 127.0.0.1:4001}
   * @throws IOException if the address cannot be bound
   */
  public static void serve(String address, Client client) throws IOException {
    int colon = address.lastIndexOf(':');
    var program = new ClientProgram(client);
    try (var server = new ServerSocket()) {
      server.setReuseAddress(true);
      server.bind(
          new InetSocketAddress(
              address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
      while (true) {
        var connection = server.accept();
        new Thread(() -> program.read(connection), "ordeal-connection").start();
      }
    }
  }

  private void read(Socket connection) {
    try (connection;
        var lines =
            new BufferedReader(
                new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line; (line = lines.readLine()) != null; ) {
        var request = WireJson.body(line.getBytes(StandardCharsets.UTF_8));
        worker.execute(() -> respond(connection, request));
      }
    } catch (IOException gone) {
      System.getLogger(ClientProgram.class.getName())
          .log(Level.DEBUG, "cannot read the next request", gone);
    }
  }

  /** A request whose sender has given up is skipped, or a backlog could outlast its cause. */
  private void respond(Socket connection, Map<String, @Nullable Object> request) {
    if (connection.isClosed()) {
      return;
    }
    var body = new LinkedHashMap<>(carriedOut(request));
    body.put("in_reply_to", request.get("msg_id"));
    try {
      connection.getOutputStream().write(WireJson.encode(Map.of("body", body)));
    } catch (IOException gone) {
      System.getLogger(ClientProgram.class.getName())
          .log(Level.DEBUG, "cannot send the response", gone);
    }
  }

  private Map<String, @Nullable Object> carriedOut(Map<String, @Nullable Object> request) {
    if (!(request.get("process") instanceof Long process)) {
      return error(
          ErrorCodes.NOT_SUPPORTED,
          FailureCause.ERROR,
          "this program accepts only client operations");
    }
    var op = Op.invoke(String.valueOf(request.get("type")), request.get(VALUE));
    var done = completion(op.withProcess(process.intValue()));
    return switch (done.type()) {
      case OK -> ok(done);
      case FAIL -> error(ErrorCodes.PRECONDITION_FAILED, done);
      default -> error(ErrorCodes.CRASH, done);
    };
  }

  /** Catches every exception, because this thread may own the client's lock and must survive. */
  private Op completion(Op op) {
    try {
      return client.invoke(op);
    } catch (Throwable thrown) {
      return Outcomes.standard().completion(op, thrown);
    }
  }

  private static Map<String, @Nullable Object> ok(Op done) {
    var body = new LinkedHashMap<String, @Nullable Object>();
    body.put("type", "ok");
    body.put(VALUE, done.value());
    return body;
  }

  private static Map<String, @Nullable Object> error(int code, Op done) {
    var cause = Objects.requireNonNullElse(done.cause(), FailureCause.ERROR);
    return error(code, cause, String.valueOf(done.error()));
  }

  private static Map<String, @Nullable Object> error(int code, FailureCause cause, String text) {
    return Map.of("type", "error", "code", code, "text", text, ErrorCodes.CAUSE, cause.key());
  }
}
