package dev.ordeal.systems.endpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the trials of the HTTP counter endpoints in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class EndpointSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_naive_endpoints_are_invalid(Trial trial) {
    assertInvalid(trial.on(Clusters.simulatedAlone("endpoint-naive")), EndpointClient.MESSAGES);
  }

  @Test
  void simulated_idempotent_endpoints_are_valid(Trial trial) {
    assertValid(trial.on(Clusters.simulatedAlone("endpoint-idempotent")), EndpointClient.MESSAGES);
  }

  private static void assertInvalid(Trial trial, Client.Connector clients) {
    var slow = EndpointTrials.slowResponses(trial, clients);
    Simulations.seeds().assertAnomaly(slow, "repeated-increment", NEARLY_ALWAYS);
  }

  private static void assertValid(Trial trial, Client.Connector clients) {
    Simulations.assertValid(EndpointTrials.everything(trial, clients));
  }
}
