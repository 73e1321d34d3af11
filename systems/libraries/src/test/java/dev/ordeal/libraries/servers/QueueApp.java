package dev.ordeal.libraries.servers;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisException;

/** Queues the id of each {@code POST /ID} in Redis. A worker moves it to the list {@code done}. */
public final class QueueApp {
  private static final int TIMEOUT_MILLIS = 1000;

  /** How the application differs from a correct one. */
  enum Trait {
    /** Requests have no timeout. */
    HANGS,
    /** A connection is not closed after a timeout. */
    ABANDONS,
    /** The worker's blocking read has no timeout. */
    STALLS,
    /** The worker removes an id before it is done. */
    LOSES
  }

  private final int redis;
  private final List<Trait> traits;
  private final Queue<Jedis> idle = new ConcurrentLinkedQueue<>();
  private final Queue<Jedis> abandoned = new ConcurrentLinkedQueue<>();

  private QueueApp(int redis, List<Trait> traits) {
    this.redis = redis;
    this.traits = traits;
  }

  /** Takes its own port, that of Redis, and its traits. */
  public static void main(String[] args) throws IOException, InterruptedException {
    var app =
        new QueueApp(
            Integer.parseInt(args[1]), Stream.of(args).skip(2).map(Trait::valueOf).toList());
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0])), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext(
        "/",
        exchange -> {
          boolean isDone =
              exchange.getRequestMethod().equals("GET")
                  || app.enqueue(exchange.getRequestURI().getPath().substring(1));
          exchange.sendResponseHeaders(isDone ? 204 : 503, -1);
          exchange.close();
        });
    server.start();
    while (true) {
      try {
        app.work();
      } catch (JedisException broken) {
        TimeUnit.MILLISECONDS.sleep(50);
      }
    }
  }

  private Jedis connect(boolean hasTimeout) {
    int timeout = hasTimeout ? TIMEOUT_MILLIS : 0;
    return new Jedis("127.0.0.1", redis, TIMEOUT_MILLIS, timeout, timeout);
  }

  private boolean enqueue(String id) {
    Jedis connection =
        Objects.requireNonNullElseGet(idle.poll(), () -> connect(!traits.contains(Trait.HANGS)));
    try {
      connection.rpush("queue", id);
      return idle.add(connection);
    } catch (JedisException broken) {
      if (traits.contains(Trait.ABANDONS)) {
        abandoned.add(connection);
      } else {
        connection.close();
      }
      return false;
    }
  }

  private void work() {
    double seconds = traits.contains(Trait.STALLS) ? 0 : 0.5;
    try (Jedis connection = connect(seconds > 0)) {
      while (true) {
        if (traits.contains(Trait.LOSES)) {
          connection.lpush("done", connection.blpop(0, "queue").get(1));
        } else {
          connection.blmove("queue", "done", ListDirection.LEFT, ListDirection.RIGHT, seconds);
        }
      }
    }
  }
}
