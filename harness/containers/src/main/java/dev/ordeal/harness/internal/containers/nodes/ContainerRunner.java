package dev.ordeal.harness.internal.containers.nodes;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.links.ContainerNetwork;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceHost;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.testcontainers.containers.GenericContainer;

/**
 * Runs the nodes of a service as containers.
 *
 * @param what describes the image
 * @param containers creates the containers
 * @param data the folder for durable data inside a container
 * @param healthCheck the check that a container must pass to be ready
 * @param network the settings of the cluster's network; those of its first service apply
 * @param isPlain whether the image only supplies programs. The command then runs as a process
 *     would: without the image's entrypoint and user, and with its files in the data folder.
 */
public record ContainerRunner(
    String what,
    Source containers,
    String data,
    Optional<HealthCheck> healthCheck,
    ContainerNetwork.Settings network,
    boolean isPlain)
    implements Runner {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  /** Creates the containers of a service. */
  public interface Source {
    /** Obtains what the containers need on an engine, and returns their factory. */
    Function<NodePlace, ? extends GenericContainer<?>> on(Engine engine);

    /** Completes the service's description when a cluster opens. */
    default ServiceSpec resolve(ServiceSpec spec) {
      return spec;
    }

    /** Returns the result of {@link Runner#obstacleToCopies}. */
    default Optional<String> obstacleToCopies() {
      return Optional.empty();
    }

    /** Returns whether each container is a new object, which Ordeal may change for good. */
    default boolean createsObjects() {
      return true;
    }

    /** Called after the cluster's containers have been removed. */
    default void removed() {}
  }

  /** Returns a service with the default settings for containers. */
  public static ServiceSpec service(int nodes, String what, Source containers) {
    var runner =
        new ContainerRunner(
            what, containers, "/data", Optional.empty(), ContainerNetwork.Settings.DEFAULT, false);
    return new ServiceSpec(runner, NodeSettings.of(nodes, START_TIMEOUT));
  }

  /** Extends a service's default start timeout to the time that its container is given. */
  public static ServiceSpec withTimeToStart(ServiceSpec spec, Duration time) {
    return spec.nodes().startTimeout().equals(START_TIMEOUT) && time.compareTo(START_TIMEOUT) > 0
        ? spec.with(spec.nodes().withStartTimeout(time))
        : spec;
  }

  public ContainerRunner withData(String folder) {
    return new ContainerRunner(what, containers, folder, healthCheck, network, isPlain);
  }

  public ContainerRunner with(HealthCheck check) {
    return new ContainerRunner(what, containers, data, Optional.of(check), network, isPlain);
  }

  public ContainerRunner with(ContainerNetwork.Settings settings) {
    return new ContainerRunner(what, containers, data, healthCheck, settings, isPlain);
  }

  /** Returns a copy that is plain, with a data folder in which no image declares a volume. */
  public ContainerRunner plain() {
    return new ContainerRunner(what, containers, "/ordeal-data", healthCheck, network, true);
  }

  /** Returns the server that the name of its image shows, if it was given one. */
  public Optional<KnownServer> server() {
    return KnownServer.ofImage(what).filter(_ -> containers instanceof ImageSource);
  }

  @Override
  public Kind kind() {
    return Kind.CONTAINERS;
  }

  @Override
  public ServiceSpec resolve(ServiceSpec spec) {
    return containers.resolve(spec);
  }

  @Override
  public Optional<String> obstacleToCopies() {
    return containers.obstacleToCopies();
  }

  @Override
  public ServiceHost host(ServiceSpec spec, ClusterParts parts) {
    return new ContainerHost(spec, this, parts);
  }
}
