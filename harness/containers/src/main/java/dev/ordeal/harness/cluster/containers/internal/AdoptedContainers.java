package dev.ordeal.harness.cluster.containers.internal;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotModifiedException;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.running.NodeAction;
import dev.ordeal.harness.cluster.running.internal.RunningRunner;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.links.KeptPorts;
import dev.ordeal.harness.internal.containers.nodes.ContainerMounts;
import dev.ordeal.harness.internal.containers.nodes.ContainerSockets;
import dev.ordeal.harness.internal.containers.nodes.RestartWait;
import dev.ordeal.harness.internal.nodes.FreezingKill;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.services.AdvertisingServer;
import dev.ordeal.harness.internal.sockets.AddressedServer;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerState;
import org.testcontainers.containers.GenericContainer;

/**
 * Kills, stops and pauses containers that the test has started itself.
 *
 * @param port the container port on which all nodes listen
 * @param containers suppliers of the containers, one per node
 * @param startTimeout see {@link RestartWait#await}
 */
public record AdoptedContainers(
    int port, List<Supplier<? extends ContainerState>> containers, Duration startTimeout) {
  private static final int STOP_SECONDS = 2;

  /** Returns the runner of a service that consists of the containers. */
  public RunningRunner runner() {
    var addresses =
        containers.stream().<Supplier<String>>map(container -> new Server(this, container));
    NodeAction start = node -> start(container(node));
    return new RunningRunner(addresses.toList(), Map.of(), this::isUp, List.of())
        .with(Deed.KILL, new Kill(this), start)
        .with(Deed.STOP, reservingPorts((engine, id) -> engine.stopContainerCmd(id).exec()), start)
        .with(Deed.PAUSE, this::pause, on((engine, id) -> engine.unpauseContainerCmd(id).exec()));
  }

  private record Server(AdoptedContainers all, Supplier<? extends ContainerState> container)
      implements AddressedServer, AdvertisingServer {
    @Override
    public String get() {
      return all.address(container.get()).toString();
    }

    @Override
    public List<InetSocketAddress> addresses() {
      var state = container.get();
      return ContainerSockets.addresses(state.getCurrentContainerInfo(), state.getHost());
    }

    @Override
    public List<String> tmpfsMounts() {
      return ContainerMounts.tmpfs(container.get().getContainerInfo().getHostConfig());
    }

    /** Only a restart frees the port that the server advertises. */
    @Override
    public void redirect(Function<Socket, Optional<HostPort>> route) {
      var state = container.get();
      var ports = KeptPorts.of(state);
      ports.route(all.port, route);
      if (!ports.isKept(all.port) && Engine.isLocal(state.getHost())) {
        restart(state);
      }
    }
  }

  /** Reserves the freed ports before the start, unless a stop would remove the container. */
  private static void restart(ContainerState container) {
    var engine = container.getDockerClient();
    String id = container.getContainerId();
    if (isRemovedAtExit(container)) {
      engine.restartContainerCmd(id).withTimeout(STOP_SECONDS).exec();
    } else {
      engine.stopContainerCmd(id).withTimeout(STOP_SECONDS).exec();
      KeptPorts.of(container).reserve();
    }
    start(container);
  }

  private static boolean isRemovedAtExit(ContainerState container) {
    return Boolean.TRUE.equals(container.getContainerInfo().getHostConfig().getAutoRemove());
  }

  private static void start(ContainerState container) {
    try {
      container.getDockerClient().startContainerCmd(container.getContainerId()).exec();
    } catch (NotModifiedException alreadyRunning) {
      // The container's restart policy has already restarted it.
    }
    KeptPorts.of(container).keep();
  }

  /**
   * Checks that the program listens; the engine accepts connections even before it does. The check
   * bypasses the clients' proxy, which a fault may have cut.
   */
  private boolean isUp(Node node) {
    var container = container(node);
    if (!Listening.behind(address(container))) {
      return false;
    }
    var first = container.getContainerInfo().getState().getStartedAt();
    if (container instanceof GenericContainer<?> object
        && Engine.isLocal(container.getHost())
        && !Objects.equals(first, object.getCurrentContainerInfo().getState().getStartedAt())) {
      RestartWait.await(object, startTimeout);
    }
    return true;
  }

  /** Reads the current port mapping. Testcontainers does not notice that a restart changes it. */
  private HostPort address(ContainerState container) {
    int outside =
        KeptPorts.mapped(container.getCurrentContainerInfo(), port)
            .orElseGet(() -> container.getMappedPort(port));
    return new HostPort(container.getHost(), outside);
  }

  private record Kill(AdoptedContainers all) implements NodeAction, FreezingKill {
    @Override
    public void to(Node node) throws Exception {
      all.reservingPorts((engine, id) -> engine.killContainerCmd(id).exec()).to(node);
    }

    /** A container that could not be started again is not killed, and so must keep running. */
    @Override
    public void freeze(Node node) {
      try {
        if (!isRemovedAtExit(all.container(node))) {
          all.pause(node);
        }
      } catch (DockerException cannotPause) {
        // The container has exited, or the engine is rootless. The kills still run in parallel.
      }
    }
  }

  private void pause(Node node) {
    var container = container(node);
    if (!Boolean.TRUE.equals(container.getCurrentContainerInfo().getState().getPaused())) {
      container.getDockerClient().pauseContainerCmd(container.getContainerId()).exec();
    }
  }

  private NodeAction on(BiConsumer<DockerClient, String> command) {
    return node ->
        command.accept(DockerClientFactory.lazyClient(), container(node).getContainerId());
  }

  private NodeAction reservingPorts(BiConsumer<DockerClient, String> command) {
    return node -> {
      if (isRemovedAtExit(container(node))) {
        throw new IllegalStateException(
            "the container has AutoRemove, so it could not be started again; turn that setting"
                + " off");
      }
      on(command).to(node);
      KeptPorts.of(container(node)).reserve();
    };
  }

  private ContainerState container(Node node) {
    int number = containers.size() == 1 ? 1 : Integer.parseInt(node.name().substring(1));
    return containers.get(number - 1).get();
  }
}
