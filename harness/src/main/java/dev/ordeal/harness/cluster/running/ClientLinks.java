package dev.ordeal.harness.cluster.running;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.links.LinkLayout;
import dev.ordeal.harness.cluster.links.LinkMesh;
import dev.ordeal.harness.cluster.links.TcpProbes;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.toxiproxy.ToxiproxyServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The proxies through which clients reach the nodes of an already running system. Traffic between
 * the nodes does not pass through these proxies.
 */
final class ClientLinks implements Network, AutoCloseable {
  private final Map<String, HostPort> homes = new ConcurrentHashMap<>();
  private final LoopbackPorts ports = new LoopbackPorts();
  private final ToxiproxyServer server;
  private final LinkMesh mesh;

  /**
   * Starts the proxies.
   *
   * @param homes the addresses of the nodes, by name
   */
  ClientLinks(Map<String, HostPort> homes, long seed) {
    this.homes.putAll(homes);
    try {
      server = ToxiproxyServer.builder().seed(seed).start();
    } catch (IOException failure) {
      throw new SetupFailure("cannot start the proxy server: " + failure.getMessage(), failure);
    }
    try {
      var control = new HostPort(LoopbackPorts.HOST, server.port());
      mesh = LinkMesh.open(control, homes.keySet(), layout());
    } catch (RuntimeException failure) {
      server.close();
      ports.close();
      throw failure;
    }
  }

  private LinkLayout layout() {
    return new LinkLayout() {
      @Override
      public HostPort listen(String from, String to) {
        return ports.take();
      }

      @Override
      public HostPort upstream(String to) {
        return home(to);
      }

      @Override
      public boolean isThere(String from, String to) {
        return from.equals(CLIENTS);
      }
    };
  }

  /** Returns a node's own address. */
  HostPort home(String name) {
    return Optional.ofNullable(homes.get(name)).orElseThrow();
  }

  /** Returns the address of the proxy through which clients reach a node. */
  InetSocketAddress proxy(String name) {
    var proxy = mesh.listening(CLIENTS, name);
    return new InetSocketAddress(proxy.host(), proxy.port());
  }

  /** Refuses client connections to a node that is down, as would happen without a proxy. */
  void ended(String name) {
    mesh.serveClients(name, false);
  }

  /** Points the proxy of a node at its address, which a restart may have changed. */
  void moved(String name, HostPort home) {
    if (!home.equals(homes.put(name, home))) {
      mesh.moveTo(name, home);
    }
  }

  /** Lets clients through to a node that accepts connections. */
  void started(String name) {
    mesh.serveClients(name, true);
  }

  Probes probes(Question question) {
    return new TcpProbes(
            question,
            link ->
                link.from().equals(CLIENTS)
                    ? Optional.of(mesh.listening(CLIENTS, link.to()))
                    : Optional.empty(),
            node -> home(node.name()),
            mesh::probesComeFrom)
        .behindRelay();
  }

  Optional<Traffic> traffic() {
    return mesh.traffic(Set::of);
  }

  @Override
  public Optional<String> objection(Set<Link> links, Disturbance disturbance) {
    boolean isOfClients =
        !links.isEmpty()
            && links.stream()
                .allMatch(link -> link.from().equals(CLIENTS) || link.to().equals(CLIENTS));
    return isOfClients
        ? mesh.objection(links, disturbance)
        : Optional.of(
            "it did not start the nodes, so only client traffic passes through its proxies; target"
                + " the clients' links with Shape.CLIENTS, or start the nodes with a ProcessBackend"
                + " or a ContainerBackend");
  }

  @Override
  public Imposed impose(Set<Link> links, Disturbance disturbance) {
    return mesh.impose(links, disturbance);
  }

  @Override
  public void heal() {
    mesh.heal();
  }

  @Override
  public void close() {
    mesh.close();
    server.close();
    ports.close();
  }
}
