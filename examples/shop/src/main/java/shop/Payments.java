package shop;

import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Calls the payment provider. */
@Component
class Payments {
  private final RestClient http;
  private final RetryTemplate retry;
  private final Bug bug;

  Payments(@Value("${shop.payments}") String url, RetryTemplate retry, Bug bug) {
    var requests = new SimpleClientHttpRequestFactory();
    requests.setConnectTimeout(Duration.ofSeconds(1));
    requests.setReadTimeout(Duration.ofSeconds(1));
    this.http = RestClient.builder().baseUrl(url).requestFactory(requests).build();
    this.retry = retry;
    this.bug = bug;
  }

  void charge(long order) {
    retry.invoke(() -> {
      var request = http.post().uri("/charges/{order}", order);
      if (bug != Bug.NO_IDEMPOTENCY_KEY) {
        request.header("Idempotency-Key", "order-" + order);
      }
      return request.retrieve().toBodilessEntity();
    });
  }

  /** Refunds the order's charge, or blocks one that is still in flight. This is idempotent. */
  void cancel(long order) {
    http.post().uri("/cancellations/{order}", order).retrieve().toBodilessEntity();
  }
}
