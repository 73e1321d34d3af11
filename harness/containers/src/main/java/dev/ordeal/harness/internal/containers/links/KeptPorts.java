package dev.ordeal.harness.internal.containers.links;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ExposedPort;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.toxiproxy.internal.gateway.Router;
import dev.ordeal.toxiproxy.internal.gateway.Router.Hop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.testcontainers.containers.ContainerState;

/**
 * Keeps the first mapped ports of a restarted container open in this JVM. The engine maps new ports
 * at each start, but the Testcontainers object still reports the old ones, and the server may
 * advertise them. They lead to the container until it is removed.
 */
public final class KeptPorts {
  private static final Map<String, KeptPorts> BY_ID = new HashMap<>();

  private final ContainerState container;
  private final String id;
  private final Map<Integer, Router> routers = new ConcurrentHashMap<>();
  private final Map<Integer, Function<Socket, Optional<HostPort>>> routes =
      new ConcurrentHashMap<>();

  /** Spares a connection the wait for the engine, during which the container would seem silent. */
  private volatile boolean isDown;

  private KeptPorts(ContainerState container) {
    this.container = container;
    this.id = container.getContainerId();
  }

  /** Returns the ports of a container, and releases those of containers that have been removed. */
  public static synchronized KeptPorts of(ContainerState container) {
    BY_ID.values().removeIf(KeptPorts::closeIfRemoved);
    return BY_ID.computeIfAbsent(container.getContainerId(), any -> new KeptPorts(container));
  }

  private boolean closeIfRemoved() {
    boolean isRemoved = inspect().isEmpty();
    if (isRemoved) {
      routers.values().forEach(Router::close);
    }
    return isRemoved;
  }

  private Optional<InspectContainerResponse> inspect() {
    try {
      return Optional.of(container.getDockerClient().inspectContainerCmd(id).exec());
    } catch (NotFoundException removed) {
      return Optional.empty();
    }
  }

  /** Returns the port to which an inspection maps a TCP port of the container. */
  public static Optional<Integer> mapped(InspectContainerResponse inspected, int port) {
    var bindings = inspected.getNetworkSettings().getPorts().getBindings();
    return Optional.ofNullable(bindings.get(ExposedPort.tcp(port)))
        .filter(all -> all.length > 0)
        .map(all -> Integer.valueOf(all[0].getHostPortSpec()));
  }

  /** Returns whether this JVM listens on the first mapping of a container port. */
  public boolean isKept(int port) {
    return routers.containsKey(port);
  }

  /** Lets a function choose the destinations for a port, for as long as it returns any. */
  public void route(int port, Function<Socket, Optional<HostPort>> route) {
    routes.put(port, route);
  }

  /**
   * Listens on the ports that a stop has freed, so that no other program takes them while the
   * container is down. The engine may release a port after it has reported the stop; such a port is
   * left to {@link #keep}.
   */
  public synchronized void reserve() {
    isDown = true;
    listenOnFreed();
  }

  /**
   * Listens on the ports that a restart has freed.
   *
   * @throws IllegalStateException if another program has taken one of them
   */
  public synchronized void keep() {
    isDown = false;
    listenOnFreed()
        .forEach((old, taken) -> {
          throw new IllegalStateException(
              "the mapped port %d was taken during the restart: %s".formatted(old, taken), taken);
        });
  }

  /** Returns the failure of each mapped port that is not free. */
  private Map<Integer, IOException> listenOnFreed() {
    var failures = new HashMap<Integer, IOException>();
    freed()
        .forEach((port, old) -> {
          try {
            var address = new InetSocketAddress(LoopbackPorts.HOST, old);
            routers.put(port, new Router(address, client -> next(client, port)));
          } catch (IOException taken) {
            failures.put(old, taken);
          }
        });
    return failures;
  }

  /** Returns the first mapping of each container port that neither the engine nor we serve. */
  private Map<Integer, Integer> freed() {
    var freed = new HashMap<Integer, Integer>();
    if (!Engine.isLocal(container.getHost())) {
      return freed;
    }
    var first = container.getContainerInfo();
    var now = inspect().orElse(first);
    for (var exposed : first.getNetworkSettings().getPorts().getBindings().keySet()) {
      int port = exposed.getPort();
      mapped(first, port)
          .filter(old -> !isKept(port) && !isFixed(now, exposed, old))
          .filter(old -> !mapped(now, port).equals(Optional.of(old)))
          .ifPresent(old -> freed.put(port, old));
    }
    return freed;
  }

  /** Returns whether the engine maps the same port again at each start. */
  private static boolean isFixed(InspectContainerResponse inspected, ExposedPort port, int old) {
    return Optional.ofNullable(inspected.getHostConfig().getPortBindings())
        .map(ports -> ports.getBindings().get(port))
        .stream()
        .flatMap(Arrays::stream)
        .anyMatch(binding -> Integer.toString(old).equals(binding.getHostPortSpec()));
  }

  private Optional<Hop> next(Socket client, int port) {
    return Optional.ofNullable(routes.get(port))
        .flatMap(route -> route.apply(client))
        .map(to -> new Hop(to.host(), to.port(), true))
        .or(() ->
            (isDown ? Optional.<InspectContainerResponse>empty() : inspect())
                .flatMap(now -> mapped(now, port))
                .map(current -> new Hop(container.getHost(), current, false)));
  }
}
