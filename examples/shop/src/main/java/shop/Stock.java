package shop;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Counts the units of each item. Four consecutive orders compete for an item with three units. */
@Component
class Stock {
  private final Map<Long, Object> monitors = new ConcurrentHashMap<>();
  private final JdbcTemplate db;
  private final Bug bug;

  Stock(JdbcTemplate db, Bug bug) {
    this.db = db;
    this.bug = bug;
  }

  /** Returns a lock on the order's item that excludes only the threads of this replica. */
  Object monitor(long order) {
    return monitors.computeIfAbsent(sku(order) % 64, stripe -> new Object());
  }

  /** Records a sale in the current transaction, or returns false if the item is sold out. */
  boolean take(long order) {
    long sku = sku(order);
    db.update("insert into stock (sku) values (?) on conflict do nothing", sku);
    // Without the row lock, two replicas can both sell the last unit.
    String lock = bug == Bug.CHECK_THEN_ACT ? "" : " for update";
    if (db.queryForObject("select units from stock where sku = ?" + lock, int.class, sku) <= 0) {
      return false;
    }
    db.update("update stock set units = units - 1 where sku = ?", sku);
    db.update("insert into sales (order_id, sku) values (?, ?)", order, sku);
    return true;
  }

  private static long sku(long order) {
    return order / 4;
  }
}
