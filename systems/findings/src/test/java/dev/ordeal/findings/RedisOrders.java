package dev.ordeal.findings;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.providers.SentineledConnectionProvider;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * An application that appends its orders to one Redis list, so that only one shard of a cluster has
 * any. Its mistake is {@code no WAIT}.
 */
final class RedisOrders {
  /** Its slot is of the second shard, which no failover would choose by default. */
  private static final String KEY = "placed";

  private RedisOrders() {}

  public static void main(String[] arguments) throws IOException {
    String url = OrderApi.url();
    var defaults = DefaultJedisClientConfig.builder().build();
    if (hasSentinels(url)) {
      var pool = new SentineledConnectionProvider(primary(url), defaults, nodes(url), defaults);
      OrderApi.serve(arguments, id -> append(pool.getConnection(), id));
      return;
    }
    var pools = new ClusterConnectionProvider(nodes(url), defaults);
    OrderApi.serve(
        arguments,
        id -> {
          try {
            append(pools.getConnectionFromSlot(JedisClusterCRC16.getSlot(KEY)), id);
          } catch (JedisException perhapsMoved) {
            pools.renewSlotCache();
            throw perhapsMoved;
          }
        });
  }

  /** WAIT covers only the writes of its own connection. */
  private static void append(Connection connection, long id) throws IOException {
    try (connection) {
      var redis = new Jedis(connection);
      redis.rpush(KEY, "" + id);
      if (!OrderApi.has("no WAIT") && redis.waitReplicas(1, 1000) < 1) {
        throw new IOException("no replica has the order");
      }
    }
  }

  static List<String> stored(String url) {
    try (var redis = connect(url)) {
      return redis.lrange(KEY, 0, -1);
    }
  }

  /** Returns Jedis's client for a connection string. */
  static UnifiedJedis connect(String url) {
    return hasSentinels(url)
        ? RedisSentinelClient.builder().masterName(primary(url)).sentinels(nodes(url)).build()
        : RedisClusterClient.create(nodes(url));
  }

  private static boolean hasSentinels(String url) {
    return url.startsWith("redis-sentinel:");
  }

  private static String primary(String url) {
    return URI.create(url).getFragment();
  }

  static Set<HostAndPort> nodes(String url) {
    String list = hasSentinels(url) ? URI.create(url).getAuthority() : url;
    return Stream.of(list.split(",", -1)).map(HostAndPort::from).collect(Collectors.toSet());
  }
}
