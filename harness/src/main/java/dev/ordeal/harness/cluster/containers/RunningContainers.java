package dev.ordeal.harness.cluster.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.ExposedPort;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.running.NodeAction;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.internal.ports.Listening;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerState;

/**
 * Creates a {@link RunningBackend} for containers that the test starts itself with Testcontainers,
 * individually or from a Compose file. The nodes can be killed, stopped, paused, and partitioned
 * from their clients.
 *
 * <pre>{@code
 * RunningContainers.at(5432, () -> postgres)
 * RunningContainers.at(6379, () -> compose.getContainerByServiceName("redis").orElseThrow())
 * }</pre>
 */
public final class RunningContainers {
  private final int port;
  private final List<Supplier<? extends ContainerState>> containers;

  private RunningContainers(int port, List<Supplier<? extends ContainerState>> containers) {
    this.port = port;
    this.containers = containers;
  }

  /**
   * Returns a backend whose nodes {@code n1}, {@code n2}, ... are the given containers.
   *
   * @param port the container port on which all nodes listen; it must be exposed
   * @param containers suppliers of the containers, which must be running when the cluster opens
   */
  @SafeVarargs
  @SuppressWarnings("varargs")
  public static RunningBackend at(int port, Supplier<? extends ContainerState>... containers) {
    return new RunningContainers(port, List.of(containers)).backend();
  }

  private RunningBackend backend() {
    var addresses =
        containers.stream()
            .<Supplier<String>>map(container -> () -> address(container.get()).toString());
    var start = on(RunningContainers::start);
    return RunningBackend.at(addresses.toList())
        .readyWhen(this::isListening)
        .kills(on((engine, id) -> engine.killContainerCmd(id).exec()), start)
        .stops(on((engine, id) -> engine.stopContainerCmd(id).exec()), start)
        .pauses(
            on((engine, id) -> engine.pauseContainerCmd(id).exec()),
            on((engine, id) -> engine.unpauseContainerCmd(id).exec()));
  }

  private static void start(DockerClient engine, String id) {
    try {
      engine.startContainerCmd(id).exec();
    } catch (NotModifiedException alreadyRunning) {
      // The container's restart policy has already restarted it.
    }
  }

  /**
   * Checks that the program listens; the engine accepts connections even before it does. The check
   * bypasses the clients' proxy, which a fault may have cut.
   */
  private boolean isListening(Node node) {
    return Listening.behind(address(container(node)));
  }

  /** Reads the current port mapping. Testcontainers does not notice that a restart changes it. */
  private HostPort address(ContainerState container) {
    var ports = container.getCurrentContainerInfo().getNetworkSettings().getPorts().getBindings();
    var mapped = ports.get(ExposedPort.tcp(port));
    var outside =
        mapped == null || mapped.length == 0
            ? container.getMappedPort(port).intValue()
            : Integer.parseInt(mapped[0].getHostPortSpec());
    return new HostPort(container.getHost(), outside);
  }

  private NodeAction on(BiConsumer<DockerClient, String> command) {
    return node ->
        command.accept(DockerClientFactory.lazyClient(), container(node).getContainerId());
  }

  private ContainerState container(Node node) {
    return containers.get(Integer.parseInt(node.name().substring(1)) - 1).get();
  }
}
