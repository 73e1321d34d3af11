package dev.ordeal.findings;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * An application that responds at once, and has two background jobs for each of two shards of a
 * Redis Cluster. {@code GET /stored} lists the orders that they have written.
 *
 * <p>Its mistakes are {@code no timeout}, and {@code stale route}: one job of each shard looks for
 * a new leader only when the old one redirects it. With {@code stale route, no queue}, the requests
 * write by themselves through the same four routes.
 */
final class RedisRelay {
  /** They belong to different shards, but their requests have the same name. */
  private static final List<String> KEYS = List.of("orders:1", "orders:2");

  private static final String UNQUEUED = "stale route, no queue";

  private final Queue<String> pending = new ConcurrentLinkedQueue<>();
  private final ClusterConnectionProvider pools;
  private final String key;
  private final boolean keepsRoute;

  private RedisRelay(int number) {
    var config =
        DefaultJedisClientConfig.builder()
            .socketTimeoutMillis(OrderApi.has("no timeout") ? 0 : 2_000);
    pools = new ClusterConnectionProvider(RedisOrders.nodes(OrderApi.url()), config.build());
    key = KEYS.get(number % KEYS.size());
    keepsRoute = number >= KEYS.size() && (OrderApi.has("stale route") || OrderApi.has(UNQUEUED));
  }

  public static void main(String[] arguments) throws IOException {
    var relays = IntStream.range(0, 2 * KEYS.size()).mapToObj(RedisRelay::new).toList();
    var jobs = Executors.newScheduledThreadPool(relays.size());
    for (RedisRelay relay : relays) {
      var _ = jobs.scheduleWithFixedDelay(relay::flush, 0, 200, TimeUnit.MILLISECONDS);
    }
    UnifiedJedis reader = RedisOrders.connect(OrderApi.url());
    HttpServer http =
        OrderApi.serve(arguments, id -> relays.get(Math.floorMod(id, relays.size())).add("" + id));
    http.createContext(
        "/stored", request -> OrderApi.respond(request, 200, stored(reader).toString()));
  }

  private void add(String order) {
    if (OrderApi.has(UNQUEUED)) {
      write(List.of(order));
    } else {
      pending.add(order);
    }
  }

  private void flush() {
    List<String> batch = List.copyOf(pending);
    try {
      if (!batch.isEmpty()) {
        write(batch);
        pending.removeAll(batch);
      }
    } catch (JedisException failure) {
      System.err.println("The next flush repeats the batch: " + failure);
    }
  }

  private void write(List<String> batch) {
    try (var connection = pools.getConnectionFromSlot(JedisClusterCRC16.getSlot(key))) {
      var redis = new Jedis(connection);
      redis.sadd(key, batch.toArray(String[]::new));
      if (redis.waitReplicas(1, 1000) == 0) {
        throw new JedisException("no replica has the batch");
      }
    } catch (JedisException perhapsMoved) {
      if (!keepsRoute || perhapsMoved instanceof JedisRedirectionException) {
        pools.renewSlotCache();
      }
      throw perhapsMoved;
    }
  }

  static List<String> stored(String url) {
    try (var redis = RedisOrders.connect(url)) {
      return stored(redis);
    }
  }

  private static List<String> stored(UnifiedJedis redis) {
    return KEYS.stream().flatMap(key -> redis.smembers(key).stream()).toList();
  }
}
