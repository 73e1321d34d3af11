package dev.ordeal.libraries;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.libraries.Checkout.Transport;
import dev.ordeal.nemesis.explore.Exploration;
import dev.ordeal.workloads.Actions;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An exploration of a stack, which needs the faults of its links to find a double charge. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class CheckoutExplorationTrial {
  @Test
  void a_retried_charge_is_found(Trial trial) throws IOException {
    try (var shop = new CheckoutTrials()) {
      var app = Service.java("app", CheckoutTrials.plain());
      var orders =
          Actions.of("order", (http, id) -> http.post("/order?" + id))
              .eventually(exactlyOnce(shop::charged))
              .rate(10);
      var found =
          Exploration.of(
                  trial
                      .on(shop.stack(app, Transport.SOCKET, true))
                      .workload(orders)
                      .time(ofSeconds(10))
                      .recovery(ofSeconds(20)))
              .shrinkWithin(Duration.ZERO)
              .run(ofMinutes(5))
              .assertFailure();

      assertThat(found.original().verdict().counts()).containsKey("repeated-effect");
    }
  }
}
