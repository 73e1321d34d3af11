package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Node;
import java.util.Optional;

/** The injection of a custom fault that runs a task on a node of one service, and has no heal. */
public record Maintenance(String service, CustomFault.Task task) implements CustomFault.Injection {
  /** Returns the service of a custom fault, if that is a maintenance task. */
  public static Optional<String> serviceOf(CustomFault fault) {
    return fault.injection() instanceof Maintenance own
        ? Optional.of(own.service)
        : Optional.empty();
  }

  @Override
  public AutoCloseable inject(Node node, Cluster cluster) throws Exception {
    task.run(node);
    return () -> {};
  }
}
