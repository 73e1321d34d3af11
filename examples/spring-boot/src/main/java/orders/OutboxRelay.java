package orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Delivers each entry at least once. The warehouse drops duplicates by their idempotency key. */
@Component
class OutboxRelay {
  private final Outbox outbox;
  private final RestClient warehouse;

  OutboxRelay(Outbox outbox, RestClient.Builder client, @Value("${warehouse.url}") String url) {
    this.outbox = outbox;
    this.warehouse = client.baseUrl(url).build();
  }

  @Scheduled(fixedDelay = 200)
  void deliver() {
    for (OutboxEntry entry : outbox.findTop100ByOrderById()) {
      warehouse
          .post()
          .uri("/shipments/{order}", entry.orderId)
          .header("Idempotency-Key", "outbox-" + entry.id)
          .retrieve()
          .toBodilessEntity();
      outbox.delete(entry);
    }
  }
}
