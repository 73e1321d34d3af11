package dev.ordeal.systems.links;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An application that charges each {@code POST /ID} at a {@link Ledger}, with retries. It also
 * checks the ledger's health through the link, so that faults of the link are always confirmed.
 */
public final class Checkout {
  /** How the application differs from a correct, synchronous one. */
  enum Trait {
    /** Retries without an idempotency key, so a lost response causes a double charge. */
    DOUBLE_CHARGE,
    /** Charges at the port that the ledger advertises. */
    BYPASSES,
    /** Resets its connections, which leaves no trace in the TCP table. */
    RESETS,
    /** Keeps its direct connections open. */
    POOLS,
    /** Needs a response through the link before each charge. */
    AUTHORIZES,
    /** Acknowledges at once, and charges in the background, twice a second. */
    ASYNCHRONOUS,
    /** Charges at most 20 orders a second in the background, which is less than the load. */
    LAGS,
    /** Acknowledges even if it could not charge, as for an optional dependency. */
    FALLS_BACK
  }

  private static final int ATTEMPTS = 3;

  private final int link;
  private final int charges;
  private final List<Trait> traits;
  private final Queue<String> outbox = new ConcurrentLinkedQueue<>();
  private final Queue<Socket> pool = new ConcurrentLinkedQueue<>();

  private Checkout(int link, List<Trait> traits) throws IOException {
    this.link = link;
    this.traits = traits;
    charges = traits.contains(Trait.BYPASSES) ? Integer.parseInt(call(link, "ports").get(0)) : link;
  }

  /** Takes its own port, the port of the ledger, and its traits. */
  public static void main(String[] args) throws IOException {
    var app =
        new Checkout(
            Integer.parseInt(args[1]), Stream.of(args).skip(2).map(Trait::valueOf).toList());
    var threads = Executors.newScheduledThreadPool(8);
    var _ =
        threads.scheduleWithFixedDelay(
            () -> app.send(app.link, "ping"), 0, 50, TimeUnit.MILLISECONDS);
    var _ = threads.scheduleWithFixedDelay(app::drain, 0, 500, TimeUnit.MILLISECONDS);
    var address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]));
    var server = HttpServer.create(address, 0);
    server.setExecutor(threads);
    server.createContext(
        "/",
        exchange -> {
          String id = exchange.getRequestURI().getPath().substring(1);
          exchange.sendResponseHeaders(id.isEmpty() || app.order(id) ? 204 : 503, -1);
          exchange.close();
        });
    server.start();
  }

  private void drain() {
    long batch = traits.contains(Trait.LAGS) ? 10 : outbox.size();
    outbox.removeAll(outbox.stream().limit(batch).filter(this::charge).toList());
  }

  private boolean order(String id) {
    return traits.contains(Trait.ASYNCHRONOUS)
        ? outbox.add(id)
        : charge(id) || traits.contains(Trait.FALLS_BACK);
  }

  private boolean charge(String id) {
    return (!traits.contains(Trait.AUTHORIZES) || send(link, "ping"))
        && send(charges, (traits.contains(Trait.DOUBLE_CHARGE) ? "append " : "add ") + id);
  }

  private boolean send(int port, String request) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        call(port, request);
        return true;
      } catch (IOException failure) {
        // The request may have arrived, but is repeated.
      }
    }
    return false;
  }

  private List<String> call(int port, String request) throws IOException {
    if (port != link && traits.contains(Trait.POOLS)) {
      Socket idle = pool.poll();
      Socket pooled = idle == null ? new Socket(InetAddress.getLoopbackAddress(), port) : idle;
      var response = Ledger.call(pooled, request);
      pool.add(pooled);
      return response;
    }
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(10_000);
      socket.setSoLinger(traits.contains(Trait.RESETS), 0);
      return Ledger.call(socket, request);
    }
  }
}
