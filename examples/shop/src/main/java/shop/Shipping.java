package shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Ships paid orders. */
@Component
class Shipping {
  private final Inbox inbox;
  private final JdbcTemplate db;
  private final StatusCache statuses;
  private final Bug bug;

  Shipping(Inbox inbox, JdbcTemplate db, StatusCache statuses, Bug bug) {
    this.inbox = inbox;
    this.db = db;
    this.statuses = statuses;
    this.bug = bug;
  }

  @Scheduled(fixedDelay = 250)
  void poll() {
    inbox.poll(this::ship);
  }

  private void ship(long order) {
    int added = db.update("insert into shipments values (?) on conflict do nothing", order);
    if (added == 0 && bug == Bug.LOST_INVALIDATION) {
      return; // A duplicate, but the first delivery may have failed before the next line.
    }
    statuses.replace(order, "shipped");
  }
}
