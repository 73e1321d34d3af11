package dev.ordeal.systems.links;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An application that adds the id of each {@code POST /ID} to a {@link Ledger}. */
public final class Forwarder {
  /** How the application differs from a correct one with a connection pool. */
  public enum Trait {
    /** Acknowledges an id that it could not add. A partition exposes this bug. */
    LOSSY,
    /** Adds ids at the ledger's advertised port, and only looks that port up through the link. */
    BYPASSES,
    /** Like {@link #BYPASSES}, but at the ledger's second port. */
    BYPASSES_TO_SECOND_PORT,
    /** Bypasses the link only for one id in ten. */
    RARELY,
    /** Looks the advertised port up only once a second, instead of for each id. */
    CACHES_PORT,
    /** Keeps ids in memory, and adds them in one request every 3 s. */
    BATCHES,
    /** Opens a connection for each request. */
    NO_POOL,
    /** Resets each direct connection after one request, and any other that it does not pool. */
    RESETS,
    /** Resets only the direct connections. */
    RESETS_DIRECT,
    /** Waits for a response forever, while other threads open further connections. */
    NO_TIMEOUT,
    /** Has a UDP socket, from which it could send to the ledger's. */
    USES_UDP
  }

  private final int link;
  private final List<Trait> traits;
  private final Map<Integer, Queue<Socket>> pools = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<String> batch = ConcurrentHashMap.newKeySet();
  private final HttpServer server;
  private volatile List<String> advertised = List.of();
  private volatile long nextLookup = System.nanoTime();

  Forwarder(int port, int link, List<Trait> traits) throws IOException {
    this.link = link;
    this.traits = traits;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setExecutor(threads);
    server.createContext(
        "/",
        exchange -> {
          boolean isDone =
              exchange.getRequestMethod().equals("GET")
                  || add(exchange.getRequestURI().getPath().substring(1));
          exchange.sendResponseHeaders(isDone ? 204 : 503, -1);
          exchange.close();
        });
    server.start();
    flush();
  }

  /** Takes its own port, the port of the ledger, and its traits. */
  public static void main(String[] args) throws IOException {
    var traits = Stream.of(args).skip(2).map(Trait::valueOf).toList();
    var _ = new Forwarder(Integer.parseInt(args[0]), Integer.parseInt(args[1]), traits);
    if (traits.contains(Trait.USES_UDP)) {
      Ledger.awaitDatagram(0);
    }
  }

  InetSocketAddress address() {
    return server.getAddress();
  }

  void stop() throws IOException {
    server.stop(0);
    threads.shutdownNow();
    for (Socket socket : pools.values().stream().flatMap(Queue::stream).toList()) {
      socket.close();
    }
  }

  private void flush() {
    var ids = Set.copyOf(batch);
    if (!ids.isEmpty() && send(String.join(" ", ids))) {
      batch.removeAll(ids);
    }
    if (traits.contains(Trait.BATCHES)) {
      CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS, threads).execute(this::flush);
    }
  }

  private boolean add(String id) {
    return traits.contains(Trait.BATCHES) ? batch.add(id) : send(id);
  }

  private boolean send(String id) {
    try {
      call(traits.contains(Trait.RARELY) && !id.endsWith("0") ? link : port(), "add " + id);
      return true;
    } catch (IOException failure) {
      return traits.contains(Trait.LOSSY);
    }
  }

  private int port() {
    boolean isSecond = traits.contains(Trait.BYPASSES_TO_SECOND_PORT);
    if (!isSecond && !traits.contains(Trait.BYPASSES)) {
      return link;
    }
    if (!traits.contains(Trait.CACHES_PORT) || System.nanoTime() - nextLookup >= 0) {
      nextLookup = System.nanoTime() + Duration.ofSeconds(1).toNanos();
      try {
        advertised = call(link, "ports");
      } catch (IOException failure) {
        // The last known ports stay in use.
      }
    }
    return advertised.isEmpty() ? link : Integer.parseInt(advertised.get(isSecond ? 1 : 0));
  }

  private List<String> call(int port, String request) throws IOException {
    var pool = pools.computeIfAbsent(port, any -> new ConcurrentLinkedQueue<>());
    Socket idle = pool.poll();
    Socket socket = idle == null ? new Socket(InetAddress.getLoopbackAddress(), port) : idle;
    boolean isKept = false;
    try {
      socket.setSoTimeout(traits.contains(Trait.NO_TIMEOUT) ? 0 : 500);
      var response = Ledger.call(socket, request);
      boolean isDirectReset =
          (traits.contains(Trait.RESETS) || traits.contains(Trait.RESETS_DIRECT)) && port != link;
      socket.setSoLinger(isDirectReset || traits.contains(Trait.RESETS), 0);
      isKept = !isDirectReset && !traits.contains(Trait.NO_POOL) && pool.add(socket);
      return response;
    } finally {
      if (!isKept) {
        socket.close();
      }
    }
  }
}
