package dev.ordeal.systems.endpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that Ordeal detects the bugs of an endpoint without idempotency keys: it counts a retried
 * request twice, and it loses its count in a crash.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class NaiveEndpointTrial {
  private static final String TWICE = "repeated-increment";

  @Test
  void simulated(Trial trial) {
    var node = Clusters.simulatedAlone("endpoint-naive");
    EndpointTrials.slowResponses(trial.on(node), EndpointClient.MESSAGES)
        .run()
        .assertAnomaly(TWICE);
  }

  /** The endpoint keeps its count only in memory. */
  @Test
  void simulated_crash(Trial trial) {
    var node = Clusters.simulatedAlone("endpoint-naive");
    EndpointTrials.crash(trial.on(node), EndpointClient.MESSAGES)
        .run()
        .assertAnomaly("lost-increment");
  }
}
