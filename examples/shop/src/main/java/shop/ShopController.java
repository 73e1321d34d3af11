package shop;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP API. */
@RestController
class ShopController {
  private final Orders orders;
  private final Payments payments;
  private final StatusCache statuses;

  ShopController(Orders orders, Payments payments, StatusCache statuses) {
    this.orders = orders;
    this.payments = payments;
    this.statuses = statuses;
  }

  /** Runs the checkout saga. {@link Refunds} compensates for one that does not end as paid. */
  @PostMapping("/orders/{id}")
  ResponseEntity<String> order(@PathVariable long id) {
    orders.open(id);
    payments.charge(id);
    return orders.confirm(id)
        ? ResponseEntity.ok(status(id))
        : ResponseEntity.status(HttpStatus.CONFLICT).body("sold out or expired");
  }

  @GetMapping("/orders/{id}")
  String status(@PathVariable long id) {
    return statuses.get(id, () -> orders.status(id));
  }
}
