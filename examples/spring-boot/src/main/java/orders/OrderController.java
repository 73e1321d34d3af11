package orders;

import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {
  record Request(String customer) {}

  record Response(long id) {}

  private final Orders orders;
  private final Outbox outbox;

  OrderController(Orders orders, Outbox outbox) {
    this.orders = orders;
    this.outbox = outbox;
  }

  @PostMapping("/orders")
  @Transactional
  Response place(@RequestBody Request request) {
    Order order = orders.save(new Order(request.customer()));
    outbox.save(new OutboxEntry(order.id));
    return new Response(order.id);
  }
}
