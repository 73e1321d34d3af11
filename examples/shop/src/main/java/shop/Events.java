package shop;

import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.StreamEntryID;

/** Publishes paid orders to a Redis stream at least once, through a transactional outbox. */
@Component
class Events {
  static final String STREAM = "paid";

  private final JdbcTemplate db;
  private final RedisClient redis;
  private final Bug bug;

  Events(JdbcTemplate db, RedisClient redis, Bug bug) {
    this.db = db;
    this.redis = redis;
    this.bug = bug;
  }

  /** Publishes the order if the current transaction commits. */
  void publishPaid(long order) {
    if (bug == Bug.DUAL_WRITE) {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCommit() {
              send(order);
            }
          });
    } else {
      db.update("insert into outbox (order_id) values (?)", order);
    }
  }

  @Scheduled(fixedDelay = 250)
  void relay() {
    for (long order : db.queryForList("select order_id from outbox", long.class)) {
      send(order);
      db.update("delete from outbox where order_id = ?", order);
    }
  }

  private void send(long order) {
    redis.xadd(STREAM, StreamEntryID.NEW_ENTRY, Map.of("order", "" + order));
  }
}
