package dev.ordeal.findings;

import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.RequiresContainers;

/** Runs {@link FailoverTrial} with the servers in {@linkplain Server#container containers}. */
@RequiresContainers
class FailoverContainersTrial extends FailoverTrial {
  @Override
  Service server(Server server) {
    return server.container("db");
  }
}
