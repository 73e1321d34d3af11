package dev.ordeal.harness.cluster.services;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A service for tests, with one request line per connection: {@code call ADDRESS} returns the name
 * of the service at that address, {@code env NAME} an environment variable, {@code read PATH} a
 * file, and anything else its own name. {@code hold ADDRESS} keeps a connection open, and {@code
 * reset ADDRESS} resets one after a request; {@code resets ADDRESS} repeats that for 5 s. {@code
 * listen PORT} opens another port. {@code tell ADDRESS TEXT} sends a text and closes the connection
 * at once, and {@code tls ADDRESS} verifies a certificate. In an address, {@code $NAME} stands for
 * a variable.
 */
public final class Caller implements AutoCloseable {
  static final String UNREACHABLE = "unreachable";
  static final int TIMEOUT_MILLIS = 30_000;

  private static final Semaphore STARTED = new Semaphore(0);
  private static final Semaphore RETIRED = new Semaphore(0);

  /** A thread that runs until the request {@code retire}. */
  private static final Thread WORKER = new Thread(Caller::work, "worker");

  private final String name;
  private final List<Socket> held = new CopyOnWriteArrayList<>();
  private final ServerSocket server = new ServerSocket();

  Caller(String name, String host, int port) throws IOException {
    this.name = name;
    server.bind(new InetSocketAddress(host, port));
    new Thread(this::serve).start();
  }

  /** Takes a name, a host and ports. It exits unless the service at {@code $NEEDS} responds. */
  public static void main(String[] args) throws IOException {
    Security.setProperty("networkaddress.cache.ttl", "0");
    var needs = System.getenv("NEEDS");
    if (needs != null && request(needs, "name").equals(UNREACHABLE)) {
      System.out.println("a dependency is missing");
      System.exit(3);
    }
    WORKER.setDaemon(true);
    WORKER.start();
    STARTED.acquireUninterruptibly();
    for (int i = args.length - 1; i >= 2; i--) {
      var _ = new Caller(args[0], args[1], Integer.parseInt(args[i]));
    }
    System.out.println("listening");
  }

  InetSocketAddress address() {
    return (InetSocketAddress) server.getLocalSocketAddress();
  }

  private void serve() {
    try {
      while (true) {
        var socket = server.accept();
        new Thread(() -> respond(socket)).start();
      }
    } catch (IOException closed) {
      // The service has been closed.
    }
  }

  private void respond(Socket socket) {
    try (socket) {
      var words = String.valueOf(line(socket)).split(" ", 2);
      var response =
          switch (words[0]) {
            case "call" ->
                request(
                    words[1].startsWith("$") ? variable(words[1].substring(1)) : words[1], "name");
            case "retire" -> retire();
            case "hold" -> hold(words[1].split(":", -1));
            case "tell" -> sendMessage(words[1].split("[: ]", 3));
            case "reset" -> reset(words[1].split(":", -1));
            case "resets" -> resets(words[1].split(":", -1));
            case "listen" -> new Caller(name, "0.0.0.0", Integer.parseInt(words[1])).name;
            case "tls" -> verify(words[1].split(":", -1));
            case "exit" -> exit();
            case "env" -> variable(words[1]);
            case "read" -> String.join(" ", Files.readAllLines(Path.of(words[1])));
            case "write" -> Files.writeString(Path.of(words[1]), name).toString();
            default -> name;
          };
      socket.getOutputStream().write((response + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException gone) {
      // The sender sees the connection end.
    }
  }

  private static void work() {
    STARTED.release();
    RETIRED.acquireUninterruptibly();
  }

  private static String retire() {
    RETIRED.release();
    return "retired";
  }

  private String hold(String[] address) throws IOException {
    held.add(new Socket(address[0], Integer.parseInt(address[1])));
    return name;
  }

  private String sendMessage(String[] words) throws IOException {
    try (var socket = new Socket(words[0], Integer.parseInt(words[1]))) {
      socket.getOutputStream().write(words[2].getBytes(StandardCharsets.UTF_8));
    }
    return name;
  }

  private String reset(String[] address) throws IOException {
    try (var socket = new Socket(address[0], Integer.parseInt(address[1]))) {
      socket.setSoLinger(true, 0);
      socket.getOutputStream().write('\n');
      line(socket);
    }
    return name;
  }

  private String resets(String[] address) throws IOException {
    for (int i = 0; i < 250; i++) {
      reset(address);
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    return name;
  }

  private static String verify(String[] address) {
    var factory = SSLSocketFactory.getDefault();
    try (var socket = (SSLSocket) factory.createSocket(address[0], Integer.parseInt(address[1]))) {
      var parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return "verified";
    } catch (IOException failure) {
      return failure.toString();
    }
  }

  private static String exit() {
    Runtime.getRuntime().halt(4);
    return UNREACHABLE;
  }

  private static String variable(String name) {
    return String.valueOf(System.getenv(name));
  }

  /** Sends a request, and returns the response or {@link #UNREACHABLE}. */
  static String request(Object address, String request) {
    var parts = address.toString().split(":", -1);
    try (var socket = new Socket(parts[0], Integer.parseInt(parts[1]))) {
      socket.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
      return Objects.requireNonNullElse(line(socket), UNREACHABLE);
    } catch (IOException failure) {
      System.out.println(address + " is unreachable: " + failure);
      return UNREACHABLE;
    }
  }

  private static @Nullable String line(Socket socket) throws IOException {
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
        .readLine();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
