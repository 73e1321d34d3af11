package shop;

import org.springframework.core.retry.RetryTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Stores the state of each order. */
@Component
class Orders {
  private final JdbcTemplate db;
  private final TransactionTemplate transaction;
  private final RetryTemplate retry;
  private final Stock stock;
  private final Events events;
  private final Bug bug;

  Orders(
      JdbcTemplate db,
      TransactionTemplate transaction,
      RetryTemplate retry,
      Stock stock,
      Events events,
      Bug bug) {
    this.db = db;
    this.transaction = transaction;
    this.retry = retry;
    this.stock = stock;
    this.events = events;
    this.bug = bug;
  }

  /** Records the order before any money moves, so that a crash cannot hide a charge. */
  void open(long id) {
    db.update("insert into orders (id) values (?) on conflict do nothing", id);
  }

  /** Sells the item to an order that has been charged, and returns whether the order is paid. */
  boolean confirm(long id) {
    synchronized (stock.monitor(id)) {
      return retry.invoke(() -> transaction.execute(status -> sell(id)));
    }
  }

  private boolean sell(long id) {
    var state =
        db.queryForObject("select state from orders where id = ? for update", String.class, id);
    if (state.equals("refunding") || state.equals("cancelled")) {
      return false;
    }
    if (state.equals("paid") && bug != Bug.RETRIED_COMMIT) {
      return true; // An earlier attempt committed, but the response to its COMMIT was lost.
    }
    boolean sold = stock.take(id);
    db.update("update orders set state = ? where id = ?", sold ? "paid" : "refunding", id);
    if (sold) {
      events.publishPaid(id);
    }
    return sold;
  }

  /** Returns the status that the customer sees. */
  String status(long id) {
    return db.queryForObject(
        """
        select case when order_id is null then state else 'shipped' end
        from orders left join shipments on order_id = id where id = ?\
        """,
        String.class,
        id);
  }
}
