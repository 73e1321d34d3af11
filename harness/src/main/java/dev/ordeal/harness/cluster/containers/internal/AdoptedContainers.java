package dev.ordeal.harness.cluster.containers.internal;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.ExposedPort;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.running.NodeAction;
import dev.ordeal.harness.cluster.running.RunningRunner;
import dev.ordeal.harness.internal.containers.nodes.ContainerSockets;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.sockets.AddressedServer;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerState;

/**
 * Kills, stops and pauses containers that the test has started itself.
 *
 * @param port the container port on which all nodes listen
 * @param containers suppliers of the containers, one per node
 */
public record AdoptedContainers(int port, List<Supplier<? extends ContainerState>> containers) {
  /** Returns the runner of a service that consists of the containers. */
  public RunningRunner runner() {
    var addresses =
        containers.stream().<Supplier<String>>map(container -> new Server(this, container));
    var start = on(AdoptedContainers::start);
    return new RunningRunner(addresses.toList(), Map.of(), this::isListening, List.of())
        .with(Deed.KILL, on((engine, id) -> engine.killContainerCmd(id).exec()), start)
        .with(Deed.STOP, on((engine, id) -> engine.stopContainerCmd(id).exec()), start)
        .with(
            Deed.PAUSE,
            on((engine, id) -> engine.pauseContainerCmd(id).exec()),
            on((engine, id) -> engine.unpauseContainerCmd(id).exec()));
  }

  private record Server(AdoptedContainers all, Supplier<? extends ContainerState> container)
      implements AddressedServer {
    @Override
    public String get() {
      return all.address(container.get()).toString();
    }

    @Override
    public List<InetSocketAddress> addresses() {
      var state = container.get();
      return ContainerSockets.addresses(state.getCurrentContainerInfo(), state.getHost());
    }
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
    int number = containers.size() == 1 ? 1 : Integer.parseInt(node.name().substring(1));
    return containers.get(number - 1).get();
  }
}
