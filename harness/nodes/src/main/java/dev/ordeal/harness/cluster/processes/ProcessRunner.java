package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceHost;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * Runs the nodes of a service as child processes.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class ProcessRunner implements Runner {
  private ProcessRunner() {}

  /** Returns a service with the default settings for processes. */
  public static ServiceSpec service(
      int nodes, Function<? super NodePlace, ? extends List<String>> command) {
    return new ServiceSpec(new ProcessRunner(), NodeSettings.of(nodes, Duration.ofSeconds(30)))
        .withCommand(command);
  }

  /** Returns a copy of a service whose Java program starts faster once it has been ready before. */
  public static ServiceSpec sharingClasses(ServiceSpec spec, JavaCommand program) {
    return spec.withLaunchSteps(new RecordedArchive(program, spec.launchSteps()));
  }

  @Override
  public Kind kind() {
    return Kind.PROCESSES;
  }

  @Override
  public ServiceHost host(ServiceSpec spec, ClusterParts parts) {
    return new ProcessHost(spec, parts);
  }
}
