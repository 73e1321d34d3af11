package dev.ordeal.toxiproxy.internal.proxy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Resolves a host name anew for each connection attempt, on separate threads because a lookup can
 * hang. Concurrent lookups of one name are merged, so a name that hangs occupies only one thread
 * and does not block other names.
 */
public final class Resolver implements AutoCloseable {
  private static final int THREADS = 8;

  private final ExecutorService executor;
  private final Function<String, List<InetAddress>> lookUp;

  /** The callbacks that are waiting for each name. */
  private final Map<String, List<Consumer<List<InetAddress>>>> waiting = new HashMap<>();

  /** Creates a resolver. Its threads start on demand and end when idle. */
  public Resolver() {
    this(Resolver::lookUp);
  }

  /** Creates a resolver that uses the given lookup function. */
  Resolver(Function<String, List<InetAddress>> lookUp) {
    this.lookUp = lookUp;
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> {
              Thread thread = new Thread(task, "toxiproxy-resolver");
              thread.setDaemon(true);
              return thread;
            });
    pool.allowCoreThreadTimeOut(true);
    executor = pool;
  }

  /**
   * Passes the addresses of a host, or an empty list if it is unknown, to the callback. The
   * callback runs on a resolver thread or on the calling thread.
   */
  void resolve(String host, Consumer<List<InetAddress>> then) {
    if (HostPort.isLiteral(host)) {
      then.accept(lookUp(host));
      return;
    }
    if (isFirst(host, then)) {
      try {
        executor.execute(() -> deliver(host, lookUp.apply(host)));
      } catch (RejectedExecutionException e) {
        deliver(host, List.of());
      }
    }
  }

  private synchronized boolean isFirst(String host, Consumer<List<InetAddress>> then) {
    var others = waiting.computeIfAbsent(host, any -> new ArrayList<>());
    others.add(then);
    return others.size() == 1;
  }

  private void deliver(String host, List<InetAddress> found) {
    List<Consumer<List<InetAddress>>> all;
    synchronized (this) {
      all = Objects.requireNonNull(waiting.remove(host));
    }
    all.forEach(then -> then.accept(found));
  }

  private static List<InetAddress> lookUp(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
