package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.internal.sockets.NodeSockets;
import dev.ordeal.harness.internal.sockets.TcpSocket;
import dev.ordeal.toxiproxy.internal.gateway.Router;
import dev.ordeal.toxiproxy.internal.gateway.Router.Hop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The loopback addresses that nodes may advertise to their clients. All senders on this machine
 * share such an address. Each connection continues through the link from the node that owns its
 * socket, so this works for any protocol, also with TLS. If that owner cannot be found, the
 * topology may leave only one sender.
 */
public final class AdvertisedAddresses implements AutoCloseable {
  /** The kernel's table is not read atomically, so one reading can miss a socket. */
  private static final int READINGS = 3;

  /**
   * Stands for the unknown sender of a closed connection to a node that has peers. On a busy
   * machine, those often give up early. Their data is dropped if any link to the node is cut.
   */
  private static final String CLOSED_PEER = "";

  private final ClusterParts parts;
  private final Map<List<String>, HostPort> addresses = new HashMap<>();
  private final List<Router> routers = new ArrayList<>();
  private final Map<String, Long> unattributed = new ConcurrentHashMap<>();

  /** It is fair, so that a connection that needs another reading shares it with those that wait. */
  private final Lock readingLock = new ReentrantLock(true);

  private @Nullable Reading latest;
  private volatile boolean isClosed;

  /** The sockets of this machine at one moment, with those of the services that were needed. */
  private record Reading(
      long began, LocalSockets local, Map<ServiceHost, Map<String, NodeSockets>> byService) {
    Map<String, NodeSockets> of(ServiceHost host) {
      return byService.computeIfAbsent(host, any -> host.sockets(local));
    }
  }

  AdvertisedAddresses(ClusterParts parts) {
    this.parts = parts;
  }

  /** Returns the address for a port of a node. It stays the same until the cluster closes. */
  public synchronized HostPort of(String node, String port) {
    if (isClosed) {
      throw new IllegalStateException("the cluster is closed");
    }
    return addresses.computeIfAbsent(List.of(node, port), any -> listen(node, port));
  }

  private HostPort listen(String node, String port) {
    var address = parts.ports().take();
    try {
      var local = new InetSocketAddress(address.host(), address.port());
      routers.add(
          new Router(
              local,
              client -> route(client, node, port).map(to -> new Hop(to.host(), to.port(), true))));
      return address;
    } catch (IOException taken) {
      throw new SetupFailure(
          "cannot listen on %s for %s: %s".formatted(address, node, taken.getMessage()), taken);
    }
  }

  /** Returns where a connection to a port of a node continues; empty if it is dropped. */
  public Optional<HostPort> route(Socket client, String to, String port) {
    if (isClosed) {
      return Optional.empty();
    }
    Optional<String> sender = sender(client, to);
    if (sender.equals(Optional.of(CLOSED_PEER))) {
      return Optional.of(parts.host(to).address(to, port))
          .filter(any -> !parts.wiring().isCutOff(to));
    }
    return sender
        .filter(from -> parts.wiring().carries(new Link(from, to)))
        .filter(from -> !from.equals(Network.CLIENTS) || parts.topology().servesClients(to))
        .map(from -> parts.wiring().entrance(from, to, port))
        .or(() -> Optional.of(parts.host(to).address(to, port)));
  }

  /** Returns how many connections of unknown senders have reached a node past the links. */
  long unattributed(String node) {
    return unattributed.getOrDefault(node, 0L);
  }

  private Optional<String> sender(Socket client, String to) {
    boolean isOpen = false;
    for (int reading = 0; reading < READINGS; reading++) {
      long arrival = System.nanoTime();
      readingLock.lock();
      try {
        Reading shared = readingAfter(arrival);
        if (!shared.local.failure().isEmpty()) {
          return onlySender(to).or(() -> unknownSender(to));
        }
        var socket = shared.local.clientOf(client).filter(one -> one.key() != 0);
        var owner = socket.flatMap(one -> owner(one, shared, to));
        if (owner.isPresent()) {
          return owner;
        }
        isOpen = socket.isPresent();
      } finally {
        readingLock.unlock();
      }
    }
    return isOpen ? unknownSender(to) : senderOfClosed(client, to);
  }

  /**
   * Connections that arrive during one reading share the next. Otherwise a burst of reconnections
   * would slow each reading down until the connections time out, and are opened again.
   */
  private Reading readingAfter(long arrival) {
    if (latest == null || latest.began - arrival <= 0) {
      latest =
          new Reading(System.nanoTime(), new LocalSockets(Platform.current()), new HashMap<>());
    }
    return latest;
  }

  private Optional<String> unknownSender(String to) {
    unattributed.merge(to, 1L, Long::sum);
    return Optional.empty();
  }

  /** The test's own code uses the mapped port of a container that does not advertise it. */
  private Optional<String> onlySender(String to) {
    var receiver = parts.topology().of(to);
    boolean isForTest =
        receiver.kind() == Runner.Kind.CONTAINERS
            && receiver.server().filter(KnownServer::advertisesItself).isEmpty();
    var senders = possibleSenders(to);
    return senders.stream().findFirst().filter(any -> senders.size() == 1 && !isForTest);
  }

  /**
   * A closed connection has no owner. Without data it bypasses nothing. Its sender awaits no
   * response, so the link of any replica serves.
   */
  private Optional<String> senderOfClosed(Socket client, String to) {
    if (!hasData(client)) {
      return Optional.empty();
    }
    var senders = possibleSenders(to);
    long services =
        senders.stream()
            .map(from -> from.equals(Network.CLIENTS) ? from : parts.topology().of(from).name())
            .distinct()
            .count();
    if (parts.topology().of(to).nodeNames().size() > 1) {
      return Optional.of(CLOSED_PEER);
    }
    return services == 1 ? senders.stream().findFirst() : unknownSender(to);
  }

  private static boolean hasData(Socket client) {
    try {
      return client.getInputStream().available() > 0;
    } catch (IOException reset) {
      return false;
    }
  }

  /**
   * Returns the senders on this machine that are expected to use a node, or have used their link.
   */
  private List<String> possibleSenders(String to) {
    var topology = parts.topology();
    String service = topology.of(to).name();
    var requests = parts.wiring().mesh().traffic(Set::of).map(Traffic::requests).orElse(Map.of());
    var nodes =
        topology.services().stream()
            .filter(one -> one.kind() != Runner.Kind.CONTAINERS && !topology.isJob(one))
            .flatMap(one -> one.nodeNames().stream())
            .filter(from ->
                topology.of(from).name().equals(service)
                    || topology.of(from).dependencies().contains(service)
                    || requests.getOrDefault(new Link(from, to), 0L) > 0);
    return Stream.concat(
            nodes, Stream.of(Network.CLIENTS).filter(any -> topology.servesClients(to)))
        .filter(from -> parts.wiring().carries(new Link(from, to)))
        .toList();
  }

  /** An application in this JVM cannot be told from the clients, and takes precedence. */
  private Optional<String> owner(TcpSocket socket, Reading reading, String to) {
    if (reading.local.ofThisJvm().sockets().contains(socket)) {
      return nodes(Runner.Kind.RUNNING, reading, one -> one.view() == NodeSockets.View.TEST_JVM)
          .filter(from -> parts.wiring().carries(new Link(from, to)))
          .findFirst()
          .or(() -> Optional.of(Network.CLIENTS));
    }
    Predicate<NodeSockets> isOwner = node -> node.sockets().contains(socket);
    return nodes(Runner.Kind.PROCESSES, reading, isOwner)
        .findFirst()
        .or(() -> nodes(Runner.Kind.RUNNING, reading, isOwner).findFirst());
  }

  private Stream<String> nodes(Runner.Kind kind, Reading reading, Predicate<NodeSockets> isWanted) {
    return parts.hosts().stream()
        .filter(host -> host.spec().kind() == kind)
        .flatMap(host -> reading.of(host).entrySet().stream())
        .filter(node -> isWanted.test(node.getValue()))
        .map(Map.Entry::getKey);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    routers.forEach(Router::close);
  }
}
