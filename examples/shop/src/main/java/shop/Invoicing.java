package shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

/** Writes one invoice for each paid order. The replica that gets the lease runs the job. */
@Component
class Invoicing {
  private static final int LEASE_MILLIS = 1000;
  private static final String DUE = "select id from orders where state = 'paid' and not invoiced";

  private final JdbcTemplate db;
  private final TransactionTemplate transaction;
  private final RedisClient redis;
  private final Bug bug;

  Invoicing(JdbcTemplate db, TransactionTemplate transaction, RedisClient redis, Bug bug) {
    this.db = db;
    this.transaction = transaction;
    this.redis = redis;
    this.bug = bug;
  }

  @Scheduled(fixedDelay = 250)
  void run() {
    if (redis.set("invoicing", "leased", new SetParams().nx().px(LEASE_MILLIS)) != null) {
      for (long order : db.queryForList(DUE, long.class)) {
        transaction.executeWithoutResult(status -> invoice(order));
      }
    }
  }

  private void invoice(long order) {
    // The lease may have expired by now, so the write itself must check that it is the first.
    String fence = bug == Bug.UNFENCED_LEASE ? "" : " and not invoiced";
    if (db.update("update orders set invoiced = true where id = ?" + fence, order) == 1) {
      db.update("insert into invoices (order_id) values (?)", order);
    }
  }
}
