package dev.ordeal.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * An application that stores each {@code POST /ID} in the {@link Books}, and ships it in the
 * background.
 */
public final class Warehouse {
  /** Independent bugs, each of which needs another fault. */
  enum Bug {
    /** Repeats an order without deduplication after the status 500. */
    RETRIES,
    /** Repeats it so only 4 s later. */
    RETRIES_LATE,
    /** Repeats a shipment without deduplication after the status 503. */
    RESHIPS,
    /** The worker dies if a shipment gets the status 429. */
    WORKER_DIES,
    /** At SIGTERM, the worker commits the offset of a backlog that it has not shipped. */
    COMMITS_UNFINISHED,
    /** Acknowledges an order that got the status 429. */
    IGNORES_REJECTION,
    /** No bug: after a timeout, the worker waits for over a minute. */
    BACKS_OFF,
    /** No bug: the worker needs 100 ms for each order, and so falls behind. */
    SLOW
  }

  private final String books;
  private final List<Bug> bugs;
  private final Thread worker = new Thread(this::work, "shipping");
  private volatile boolean isStopping;

  record Response(int status, List<String> lines) {}

  private Warehouse(String books, List<Bug> bugs) {
    this.books = books;
    this.bugs = bugs;
  }

  /** Takes its port, the address of the books, and its bugs. */
  public static void main(String[] args) throws IOException {
    var app = new Warehouse(args[1], Stream.of(args).skip(2).map(Bug::valueOf).toList());
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0])), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean isDone =
                exchange.getRequestMethod().equals("GET")
                    || app.order(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(isDone ? 204 : 503, -1);
          }
        });
    Runtime.getRuntime().addShutdownHook(new Thread(app::stop));
    app.worker.start();
    server.start();
  }

  private boolean order(String path) {
    int status = post("/orders" + path);
    if (status == 500 && bugs.contains(Bug.RETRIES)) {
      status = post("/orders" + path + "?again");
    } else if (status == 500 && bugs.contains(Bug.RETRIES_LATE)) {
      CompletableFuture.delayedExecutor(4, TimeUnit.SECONDS)
          .execute(() -> post("/orders" + path + "?again"));
    }
    return status == 200 || (status == 429 && bugs.contains(Bug.IGNORES_REJECTION));
  }

  private void stop() {
    boolean wasWorking = worker.isAlive();
    isStopping = true;
    ship(List.of());
    if (wasWorking && bugs.contains(Bug.COMMITS_UNFINISHED)) {
      ship(call("GET", books, "/queue").lines());
    }
  }

  private void work() {
    while (!isStopping) {
      ship(call("GET", books, "/queue").lines());
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  /** The lock makes a shutdown wait for the batch. */
  private synchronized void ship(List<String> batch) {
    for (String id : batch) {
      LockSupport.parkNanos(Duration.ofMillis(bugs.contains(Bug.SLOW) ? 100 : 0).toNanos());
      int status =
          isStopping && bugs.contains(Bug.COMMITS_UNFINISHED) ? 200 : post("/shipments/" + id);
      if (status == 503 && bugs.contains(Bug.RESHIPS)) {
        status = post("/shipments/" + id + "?again");
      }
      if (status == 429 && bugs.contains(Bug.WORKER_DIES)) {
        throw new IllegalStateException("too many requests");
      } else if (status != 200) {
        return;
      }
    }
    if (!batch.isEmpty()
        && post("/offsets/" + batch.get(batch.size() - 1)) == 0
        && bugs.contains(Bug.BACKS_OFF)) {
      LockSupport.parkNanos(Duration.ofSeconds(75).toNanos());
    }
  }

  private int post(String path) {
    return call("POST", books, path).status();
  }

  /** Returns the status 0 if there was no response. */
  static Response call(String method, String address, String path) {
    try {
      var http =
          (HttpURLConnection) URI.create("http://" + address + path).toURL().openConnection();
      http.setRequestMethod(method);
      http.setConnectTimeout(4_000);
      http.setReadTimeout(4_000);
      if (http.getResponseCode() != 200) {
        return new Response(http.getResponseCode(), List.of());
      }
      try (var body = http.getInputStream()) {
        return new Response(200, new String(body.readAllBytes(), UTF_8).lines().toList());
      }
    } catch (IOException failure) {
      return new Response(0, List.of());
    }
  }
}
