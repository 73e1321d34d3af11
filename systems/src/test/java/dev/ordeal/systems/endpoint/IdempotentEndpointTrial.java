package dev.ordeal.systems.endpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that an endpoint that stores idempotency keys applies each request once and returns the
 * same response to every retry.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class IdempotentEndpointTrial {

  @Test
  void simulated(Trial trial) {
    var node = Clusters.simulatedAlone("endpoint-idempotent");
    EndpointTrials.everything(trial.on(node), EndpointClient.MESSAGES).run().assertValid();
  }
}
