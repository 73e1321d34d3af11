package shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Compensates for checkouts that were sold out, or that an error or a crash interrupted. */
@Component
class Refunds {
  private final JdbcTemplate db;
  private final Payments payments;
  private final Bug bug;

  Refunds(JdbcTemplate db, Payments payments, Bug bug) {
    this.db = db;
    this.payments = payments;
    this.bug = bug;
  }

  @Scheduled(fixedDelay = 1000)
  void compensate() {
    // An order that is still pending may have been charged.
    db.update(
        "update orders set state = ? where state = 'pending' and placed < now() - interval '5s'",
        bug == Bug.NO_COMPENSATION ? "cancelled" : "refunding");
    for (long id : db.queryForList("select id from orders where state = 'refunding'", long.class)) {
      payments.cancel(id);
      db.update("update orders set state = 'cancelled' where id = ?", id);
    }
  }
}
