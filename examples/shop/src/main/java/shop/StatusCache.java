package shop;

import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/** Caches the status of paid orders in a Redis hash. */
@Component
class StatusCache {
  private static final String HASH = "status";

  private final RedisClient redis;

  StatusCache(RedisClient redis) {
    this.redis = redis;
  }

  /** Returns the cached status, or else loads it. The shop keeps selling while Redis is down. */
  String get(long order, Supplier<String> load) {
    try {
      String status = redis.hget(HASH, "" + order);
      if (status == null) {
        status = load.get();
        if (status.equals("paid")) {
          redis.hsetnx(HASH, "" + order, status);
        }
      }
      return status;
    } catch (JedisException unavailable) {
      return load.get();
    }
  }

  /** Invalidates by overwriting. After a delete, a slow reader could store the old status again. */
  void replace(long order, String status) {
    redis.hset(HASH, "" + order, status);
  }
}
