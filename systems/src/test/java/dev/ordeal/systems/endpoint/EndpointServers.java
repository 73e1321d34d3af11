package dev.ordeal.systems.endpoint;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import java.util.List;

/**
 * Creates backends that run an HTTP service as its users would: as a main class that takes the
 * listen address as arguments.
 */
final class EndpointServers {
  private EndpointServers() {}

  /** Runs the service in a child JVM on the loopback interface. */
  static ProcessBackend process(Class<?> server) {
    return ProcessBackend.of(1, JavaCommand.of(server).arguments(EndpointServers::listen));
  }

  private static List<String> listen(NodePlace place) {
    return List.of(place.listen().host(), "" + place.listen().port());
  }
}
