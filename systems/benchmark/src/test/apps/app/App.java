package app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.LocalTime;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** The scaffold of all applications: an HTTP server, background tasks and a graceful shutdown. */
public final class App {
  private static final Deque<Task> CLOSERS = new ConcurrentLinkedDeque<>();
  private static final Set<String> TRACED = ConcurrentHashMap.newKeySet();
  private static volatile boolean stopping;

  public interface Action {
    void perform(long id) throws Exception;
  }

  public interface Task {
    void run() throws Exception;
  }

  static {
    // A library's threads must not keep an application alive that failed to start.
    Thread.currentThread()
        .setUncaughtExceptionHandler((thread, failure) -> {
          failure.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
    Runtime.getRuntime().addShutdownHook(new Thread(App::shutDown, "shutdown"));
  }

  private App() {}

  /** Returns whether to use the safe setting, in a case whose control is a setting. */
  public static boolean safe() {
    return Boolean.getBoolean("safe");
  }

  public static String node() {
    return System.getenv("NODE");
  }

  /** Returns {@code host:port} of a dependency, separated by commas if it has replicas. */
  public static String address(String service) {
    return System.getenv(service);
  }

  public static String host(String service) {
    return address(service).split(":")[0];
  }

  public static int port(String service) {
    return Integer.parseInt(address(service).split("[:,]")[1]);
  }

  /** Serves {@code POST /do/{id}}. An exception becomes a 500, which is indeterminate. */
  public static void serve(Action action) throws IOException {
    serve(action, List::of);
  }

  /** Also serves the ids in an embedded store, at {@code GET /stored}. */
  public static void serve(Action action, Callable<Collection<?>> stored) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    var address = System.getenv("LISTEN").split(":");
    var server =
        HttpServer.create(new InetSocketAddress(address[0], Integer.parseInt(address[1])), 0);
    server.createContext("/health", exchange -> respond(exchange, () -> "ok"));
    server.createContext("/stored", exchange -> respond(exchange, () -> json(stored.call())));
    server.createContext(
        "/do/",
        exchange ->
            respond(
                exchange,
                () -> {
                  action.perform(Long.parseLong(exchange.getRequestURI().getPath().substring(4)));
                  return "ok";
                }));
    server.setExecutor(request -> new Thread(request, "request").start());
    server.start();
    onShutdown(() -> server.stop(1));
  }

  private static String json(Collection<?> ids) {
    return ids.stream().map(id -> "{\"id\":" + id + "}").collect(joining(",", "[", "]"));
  }

  private static void respond(HttpExchange exchange, Callable<String> handler) throws IOException {
    int status = 200;
    String body;
    try {
      body = handler.call();
    } catch (Exception | Error failure) {
      log(failure);
      status = 500;
      body = failure.toString();
    }
    try (exchange) {
      byte[] bytes = body.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  /** Records an effect in a file that the test reads, and that no fault affects. */
  public static void record(String effect, Object id) {
    try (var ledger = new FileOutputStream(System.getProperty("ledger"), true)) {
      ledger.write((effect + " " + id + ";\n").getBytes(UTF_8));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Repeats a task until the shutdown, with a pause after each run. Failures are logged. */
  public static void every(long millis, String name, Task task) {
    Runnable loop =
        () -> {
          while (!stopping) {
            attempt(task);
            attempt(() -> Thread.sleep(millis));
          }
        };
    new Thread(loop, name).start();
  }

  /** Logs the evidence that a library's loop has ended silently. It changes nothing. */
  public static void reportIfNoThreadRuns(String type) {
    var seen = new AtomicBoolean();
    every(
        2000,
        "monitor",
        () -> {
          var frames = Thread.getAllStackTraces().values().stream().flatMap(Stream::of);
          if (frames.anyMatch(frame -> frame.getClassName().endsWith(type))) {
            seen.set(true);
          } else if (seen.get() && !stopping) {
            log("no thread runs " + type + " any more");
          }
        });
  }

  /** Runs a task on SIGTERM. Tasks run in the reverse order of their registration. */
  public static void onShutdown(Task task) {
    CLOSERS.push(task);
  }

  private static void shutDown() {
    stopping = true;
    CLOSERS.forEach(App::attempt);
  }

  /** Repeats a first connection until it succeeds. A cold JVM can exceed a short timeout. */
  public static <T> T retry(Callable<T> connect) {
    while (true) {
      try {
        return connect.call();
      } catch (Exception failure) {
        log(failure);
        attempt(() -> Thread.sleep(500));
      }
    }
  }

  /** Runs a task, and logs its failure. */
  public static void attempt(Task task) {
    try {
      task.run();
    } catch (Exception failure) {
      log(failure);
    }
  }

  public static void log(String message) {
    System.err.println(LocalTime.now() + " " + message);
  }

  /** Logs a failure with its causes, and with its stack trace if it is the first of its kind. */
  public static void log(Throwable failure) {
    var causes = new StringBuilder();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      causes.append(cause == failure ? "" : ", caused by ").append(cause);
    }
    log(causes.toString());
    if (TRACED.add(causes.toString().replaceAll("[0-9a-f-]*[0-9][0-9a-f-]*", ""))) {
      failure.printStackTrace();
    }
  }
}
