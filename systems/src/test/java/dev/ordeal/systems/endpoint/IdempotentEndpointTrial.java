package dev.ordeal.systems.endpoint;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import dev.ordeal.systems.endpoint.idempotent.CounterServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that an endpoint that stores idempotency keys applies each request once and returns the
 * same response to every retry.
 */
@ExtendWith(OrdealExtension.class)
class IdempotentEndpointTrial {

  @Test
  void simulated(Trial trial) {
    var node = Clusters.simulatedAlone("endpoint-idempotent");
    EndpointTrials.everything(trial.on(node), EndpointClient.MESSAGES).run().assertValid();
  }

  @Test
  @Tag("long")
  void processes(Trial trial) {
    var node = EndpointServers.process(CounterServer.class);
    RealNodes.assertValid(EndpointTrials.everything(trial.on(node), EndpointClient.HTTP));
  }

  /** Uses a disk that can lose unsynced data. */
  @Test
  @Tag("long")
  void processes_with_disks(Trial trial) {
    var node = EndpointServers.process(CounterServer.class).withDisks();
    RealNodes.assertValid(EndpointTrials.everything(trial.on(node), EndpointClient.HTTP));
  }
}
