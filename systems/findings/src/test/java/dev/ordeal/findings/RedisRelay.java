package dev.ordeal.findings;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * An application that responds at once, and has one background job for each of two shards of a
 * Redis Cluster. Its mistake is {@code no timeout}.
 */
final class RedisRelay {
  /** They belong to different shards, but their requests have the same name. */
  private static final List<String> KEYS = List.of("orders:1", "orders:2");

  private final Queue<String> pending = new ConcurrentLinkedQueue<>();
  private final ClusterConnectionProvider pools;
  private final String key;

  private RedisRelay(String key) {
    var config =
        DefaultJedisClientConfig.builder()
            .socketTimeoutMillis(OrderApi.has("no timeout") ? 0 : 2_000);
    this.pools = new ClusterConnectionProvider(RedisOrders.nodes(OrderApi.url()), config.build());
    this.key = key;
  }

  public static void main(String[] arguments) throws IOException {
    var jobs = Executors.newScheduledThreadPool(KEYS.size());
    List<RedisRelay> relays = KEYS.stream().map(RedisRelay::new).toList();
    for (RedisRelay relay : relays) {
      var unused = jobs.scheduleWithFixedDelay(relay::flush, 0, 200, TimeUnit.MILLISECONDS);
    }
    OrderApi.serve(
        arguments, id -> relays.get(Math.floorMod(id, relays.size())).pending.add("" + id));
  }

  private void flush() {
    List<String> batch = List.copyOf(pending);
    if (batch.isEmpty()) {
      return;
    }
    try (var connection = pools.getConnectionFromSlot(JedisClusterCRC16.getSlot(key))) {
      var redis = new Jedis(connection);
      redis.sadd(key, batch.toArray(String[]::new));
      if (redis.waitReplicas(1, 1000) > 0) {
        pending.removeAll(batch);
      }
    } catch (JedisException perhapsMoved) {
      System.err.println("The next flush repeats the batch: " + perhapsMoved);
      pools.renewSlotCache();
    }
  }

  static List<String> stored(String url) {
    try (var redis = RedisOrders.connect(url)) {
      return KEYS.stream().flatMap(key -> redis.smembers(key).stream()).toList();
    }
  }
}
