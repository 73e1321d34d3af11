package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Ports;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.sockets.NodeSockets;
import dev.ordeal.harness.internal.sockets.SideChannels;
import dev.ordeal.harness.internal.sockets.TcpSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the socket tables of the nodes' containers, without privileges. Each container has its own
 * network namespace, so all sockets in its tables belong to the node. The tables come from this
 * machine's {@code /proc} if the container runs here, and otherwise from {@code cat} in the
 * container.
 */
public final class ContainerSockets {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private ContainerSockets() {}

  /** Returns the current sockets of each container. One that is down or paused has none. */
  static Map<String, NodeSockets> of(Proc proc, Map<String, NodeContainer> containers) {
    var sockets = new ConcurrentHashMap<String, NodeSockets>();
    InParallel.run(
        "reading sockets",
        containers.entrySet(),
        node -> sockets.put(node.getKey(), of(proc, node.getValue())));
    return sockets;
  }

  /** Returns the ports on which any of the containers accepts connections from others. */
  static Set<Integer> listening(Map<String, NodeContainer> containers) {
    return of(Proc.LOCAL, containers).values().stream()
        .flatMap(sockets -> sockets.ports().stream())
        .collect(Collectors.toSet());
  }

  private static NodeSockets of(Proc proc, NodeContainer container) {
    var none = NodeSockets.inNamespace(List.of(), Map.of());
    var hidden = NodeSockets.unread(NodeSockets.View.HIDDEN);
    if (container.engine().isLost()) {
      return none;
    }
    try {
      var inspected = container.inspect();
      return container
          .activePid()
          .flatMap(pid -> read(proc, container, pid))
          .map(tables ->
              NodeSockets.inNamespace(
                  tables, inspected.map(ContainerSockets::mounts).orElse(Map.of())))
          .orElseGet(() -> container.activePid().isEmpty() ? none : hidden)
          .at(
              inspected
                  .flatMap(container::networkOwner)
                  .map(found -> addresses(found, container.engine().host()))
                  .orElse(List.of()));
    } catch (IllegalStateException engineFailure) {
      return hidden;
    }
  }

  /**
   * Returns a container's own IP addresses, and the ports that its engine's host publishes for it.
   */
  public static List<InetSocketAddress> addresses(InspectContainerResponse container, String host) {
    var addresses = new ArrayList<InetSocketAddress>();
    var settings = container.getNetworkSettings();
    settings.getNetworks().values().stream()
        .flatMap(network -> Stream.of(network.getIpAddress(), network.getGlobalIPv6Address()))
        .filter(address -> address != null && !address.isEmpty())
        .forEach(address -> addresses.add(new InetSocketAddress(address, 0)));
    Stream.ofNullable(settings.getPorts())
        .flatMap(ports -> ports.getBindings().values().stream())
        .filter(Objects::nonNull)
        .flatMap(Arrays::stream)
        .forEach(binding -> addresses.addAll(published(binding, host)));
    return addresses;
  }

  /** An engine may give the number of one container's IPv6 port to another container for IPv4. */
  static List<InetSocketAddress> published(Ports.Binding binding, String host) {
    int port = Integer.parseInt(binding.getHostPortSpec());
    String bound = String.valueOf(binding.getHostIp());
    return bound.contains(":")
        ? List.of(new InetSocketAddress(bound.equals("::") ? "::1" : bound, port))
        : List.of(new InetSocketAddress(host, port), new InetSocketAddress(port));
  }

  private static Map<String, String> mounts(InspectContainerResponse container) {
    var sources = new HashMap<String, String>();
    for (var mount :
        Objects.requireNonNullElse(
            container.getMounts(), List.<InspectContainerResponse.Mount>of())) {
      String name = mount.getName();
      String source = name == null || name.isEmpty() ? mount.getSource() : name;
      if (source != null && !source.isEmpty()) {
        sources.put(String.valueOf(mount.getDestination()), source);
      }
    }
    return sources;
  }

  private static Optional<List<String>> read(Proc proc, NodeContainer container, long pid) {
    var id = container.id();
    // The process id of a remote engine would refer to an unrelated local process.
    boolean isHere = proc.lines(pid + "/cgroup").stream().anyMatch(line -> line.contains(id));
    return Optional.of(isHere ? tables(proc, pid) : List.<String>of())
        .filter(ContainerSockets::isTable)
        .or(() -> Optional.of(cat(container.engine(), id)).filter(ContainerSockets::isTable));
  }

  private static List<String> tables(Proc proc, long pid) {
    return Stream.of(
            TcpSocket.tables(proc, pid),
            SideChannels.udpTables(proc, pid),
            proc.lines(pid + "/net/arp"),
            proc.lines(pid + "/net/unix"))
        .flatMap(List::stream)
        .toList();
  }

  /** The exit code is not used, because {@code cat} also fails if the kernel has no IPv6. */
  private static boolean isTable(List<String> lines) {
    return !lines.isEmpty() && lines.get(0).contains("local_address");
  }

  private static List<String> cat(Engine engine, String container) {
    try {
      return engine.call("listing the sockets of a node", TIMEOUT, () -> exec(engine, container));
    } catch (RuntimeException failure) {
      // The node may just have been killed or paused.
      return List.of();
    }
  }

  private static List<String> exec(Engine engine, String container)
      throws IOException, InterruptedException {
    var tables = Stream.of("tcp", "tcp6", "udp", "udp6", "arp", "unix");
    var command =
        Stream.concat(Stream.of("cat"), tables.map(one -> Proc.inContainer("net/" + one)));
    return Exec.run(engine, container, "", command.toList()).output().lines().toList();
  }
}
