package dev.ordeal.systems.endpoint;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the trials of the HTTP counter endpoints with many seeds: {@code mvn verify -Ptrials
 * -Dordeal.seeds=200}.
 */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class EndpointSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_naive_endpoints_are_convicted(Trial trial) {
    convict(trial.on(Clusters.simulatedAlone("endpoint-naive")), EndpointClient.MESSAGES);
  }

  @Test
  void simulated_idempotent_endpoints_are_acquitted(Trial trial) {
    acquit(trial.on(Clusters.simulatedAlone("endpoint-idempotent")), EndpointClient.MESSAGES);
  }

  @Test
  void naive_endpoints_on_processes_are_convicted(Trial trial) {
    var server = dev.ordeal.systems.endpoint.naive.CounterServer.class;
    convict(trial.on(EndpointServers.process(server)), EndpointClient.HTTP);
  }

  @Test
  void idempotent_endpoints_on_processes_are_acquitted(Trial trial) {
    var server = dev.ordeal.systems.endpoint.idempotent.CounterServer.class;
    acquit(trial.on(EndpointServers.process(server)), EndpointClient.HTTP);
  }

  private static void convict(Trial trial, Client.Connector clients) {
    var slow = EndpointTrials.slowAnswers(trial, clients);
    Seeds.configured().assertAnomaly(slow, "repeated-increment", NEARLY_ALWAYS);
  }

  private static void acquit(Trial trial, Client.Connector clients) {
    Seeds.configured().assertValid(EndpointTrials.everything(trial, clients));
  }
}
