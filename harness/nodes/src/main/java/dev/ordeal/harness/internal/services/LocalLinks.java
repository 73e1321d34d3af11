package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.links.ControlAddress;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.links.LinkMesh;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.toxiproxy.ToxiproxyServer;
import dev.ordeal.toxiproxy.internal.access.Secret;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Links whose proxies run in this JVM, on the loopback interface. */
public final class LocalLinks implements LinkServer {
  private final ToxiproxyServer server;
  private final LinkMesh mesh;
  private final Routes routes;

  /**
   * The links to create.
   *
   * @param nodes all nodes at either end of a link
   * @param carries selects the links
   * @param ports returns the ports of a node
   * @param upstream returns the address of a node's port
   * @param entrances returns a free address for each proxy
   */
  public record Routes(
      List<String> nodes,
      Predicate<Link> carries,
      Function<String, List<String>> ports,
      BiFunction<String, String, HostPort> upstream,
      Supplier<HostPort> entrances) {}

  /** Starts a proxy server, and creates the links. */
  public LocalLinks(Routes routes, long seed) {
    this.routes = routes;
    var secret = Secret.random();
    try {
      server = ToxiproxyServer.builder().seed(seed).secretDigest(secret.digest()).start();
    } catch (IOException failure) {
      throw new SetupFailure("cannot start the proxy server: " + failure.getMessage(), failure);
    }
    try {
      var control = ControlAddress.guarded(new HostPort(LoopbackPorts.HOST, server.port()), secret);
      mesh = LinkMesh.open(control, routes.nodes(), new Layout(routes));
    } catch (RuntimeException failure) {
      server.close();
      throw failure;
    }
  }

  private record Layout(Routes routes) implements LinkLayout {
    @Override
    public boolean isThere(String from, String to) {
      return routes.carries().test(new Link(from, to));
    }

    @Override
    public List<String> ports(String to) {
      return routes.ports().apply(to);
    }

    @Override
    public HostPort listen(String from, String to) {
      return routes.entrances().get();
    }

    @Override
    public HostPort upstream(String to) {
      return upstream(to, FIRST);
    }

    @Override
    public HostPort upstream(String to, String port) {
      return routes.upstream().apply(to, port);
    }
  }

  @Override
  public boolean carries(Link link) {
    return routes.carries().test(link);
  }

  @Override
  public HostPort entrance(Link link, String port) {
    return mesh.listening(link.from(), link.to(), port);
  }

  @Override
  public HostPort probeEntrance(Link link) {
    return entrance(link, LinkLayout.FIRST);
  }

  @Override
  public List<LinkMesh> meshes() {
    return List.of(mesh);
  }

  @Override
  public void probesComeFrom(Collection<Integer> ports) {
    mesh.probesComeFrom(ports);
  }

  @Override
  public void moved(String node, String port, HostPort address) {
    mesh.moveTo(node, port, address);
  }

  @Override
  public void close() {
    mesh.close();
    server.close();
  }
}
