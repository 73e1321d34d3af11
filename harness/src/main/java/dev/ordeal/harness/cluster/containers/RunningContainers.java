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
 * Containers that a project starts by itself with Testcontainers, one by one or by a Compose file:
 * their nodes can be killed, stopped and paused, and cut off from clients.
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
   * Nodes {@code n1}, {@code n2}, ... in these containers.
   *
   * @param port where all of them listen, in their containers; it must be exposed
   * @param containers asked for when the cluster opens; they run then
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
      // A restart policy of the container was faster.
    }
  }

  /**
   * The engine accepts connections for a program that does not listen yet. The check bypasses the
   * clients' proxy, which a fault may have cut.
   */
  private boolean isListening(Node node) {
    return Listening.behind(address(container(node)));
  }

  /** A restart maps its ports anew, of which Testcontainers hears nothing. */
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
