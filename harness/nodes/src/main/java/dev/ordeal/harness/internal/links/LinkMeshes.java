package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.supervision.RequestTimes;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The network of a cluster that spans several machines. It combines one {@link LinkMesh} (a set of
 * proxies on one Toxiproxy server) for each machine. A machine's mesh has the proxies for the links
 * that start at its nodes, and for the clients of those nodes. A fault is applied to all meshes in
 * parallel, so it is not atomic as it is on a single server.
 */
public final class LinkMeshes implements Network, AutoCloseable {
  private final List<LinkMesh> meshes;

  /**
   * Combines the proxy networks of several machines into one network. No link may belong to more
   * than one of them.
   */
  public LinkMeshes(Collection<LinkMesh> meshes) {
    this.meshes = List.copyOf(meshes);
  }

  private void each(String what, Consumer<LinkMesh> work) {
    each(what, meshes, work);
  }

  /** Runs the work in parallel, or in the calling thread if there is only one item. */
  private static <T> void each(String what, Collection<T> all, Consumer<T> work) {
    if (all.size() == 1) {
      all.forEach(work);
    } else {
      InParallel.run(what, all, work);
    }
  }

  /**
   * Returns an observer of the {@linkplain LinkMesh#traffic traffic} on the links of all machines,
   * or empty unless every machine's proxy server reports traffic.
   */
  public Optional<Traffic> traffic(Supplier<Set<Link>> direct) {
    var known = meshes.stream().flatMap(mesh -> mesh.traffic(direct).stream()).toList();
    return known.size() < meshes.size() ? Optional.empty() : Optional.of(new JointTraffic(known));
  }

  /**
   * Registers the source ports of probes with every machine's proxy server, so that probes are not
   * counted as the system's traffic; see {@link LinkMesh#probesComeFrom}.
   */
  public void probesComeFrom(Collection<Integer> ports) {
    each("announcing probes", mesh -> mesh.probesComeFrom(ports));
  }

  /**
   * Returns when each link last carried data from the side that opens its connections, or from the
   * other side. It is empty unless every proxy server reports traffic.
   */
  public Optional<Map<Link, Instant>> lastData(boolean isOfOpener) {
    var known = meshes.stream().flatMap(mesh -> mesh.known(Set::of).stream()).toList();
    var times = new LinkedHashMap<Link, Instant>();
    known.forEach(traffic -> times.putAll(traffic.lastData(isOfOpener)));
    return known.size() < meshes.size() ? Optional.empty() : Optional.of(times);
  }

  /** Returns the requests on all links, or empty unless every proxy server names them. */
  public Optional<ProxyRequests> requests() {
    var servers = meshes.stream().flatMap(mesh -> mesh.server().stream()).toList();
    return servers.isEmpty() || servers.size() < meshes.size()
        ? Optional.empty()
        : Optional.of(new ProxyRequests(servers));
  }

  /** Returns when the clients used their proxies since the previous call, if they have any. */
  public Optional<RequestTimes> takeClientRequests() {
    var parts =
        meshes.stream()
            .flatMap(mesh -> mesh.known(Set::of).stream())
            .flatMap(traffic -> traffic.takeClientRequests().stream())
            .toList();
    return parts.isEmpty() ? Optional.empty() : Optional.of(RequestTimes.merged(parts));
  }

  /** Returns the bytes that each link's recent connections have sent, by their source ports. */
  public Map<Link, Map<Integer, Long>> sentByPort() {
    var sent = new LinkedHashMap<Link, Map<Integer, Long>>();
    meshes.forEach(mesh -> mesh.known(Set::of).ifPresent(one -> sent.putAll(one.sentByPort())));
    return sent;
  }

  /** Closes the connections from all nodes to the given node; see {@link LinkMesh#drop}. */
  public void drop(String node) {
    each("closing connections", mesh -> mesh.drop(node));
  }

  /** Sets whether a node accepts client connections; see {@link LinkMesh#serveClients}. */
  public void serveClients(String node, boolean serve) {
    var link = new Link(CLIENTS, node);
    meshes.stream()
        .filter(mesh -> mesh.concerns(link))
        .forEach(mesh -> mesh.serveClients(node, serve));
  }

  /**
   * Applies a network fault to the given links, on the proxy servers of all machines. If this fails
   * on one server, the change is rolled back on the others.
   */
  @Override
  public Imposed impose(Set<Link> links, Disturbance disturbance) {
    requireProxies(links);
    Queue<Imposed> imposed = new ConcurrentLinkedQueue<>();
    Imposed all = new OnAll(imposed);
    try {
      each(
          "injecting a network fault",
          mesh -> imposed.add(mesh.impose(concerning(mesh, links), disturbance)));
      return all;
    } catch (RuntimeException failure) {
      try {
        all.lift();
      } catch (RuntimeException second) {
        failure.addSuppressed(second);
      }
      throw failure;
    }
  }

  /** A fault on several proxy servers. */
  private record OnAll(Collection<Imposed> parts) implements Imposed {
    @Override
    public void lift() {
      each("healing links", parts, Imposed::lift);
    }

    @Override
    public Map<Link, Long> affected() {
      var all = new LinkedHashMap<Link, Long>();
      parts.forEach(part -> all.putAll(part.affected()));
      return all;
    }

    @Override
    public Optional<String> obstacle() {
      return parts.stream().flatMap(part -> part.obstacle().stream()).findFirst();
    }

    @Override
    public Optional<String> unreadable() {
      return parts.stream().flatMap(part -> part.unreadable().stream()).findFirst();
    }

    @Override
    public boolean hasPassedReads() {
      return parts.stream().anyMatch(Imposed::hasPassedReads);
    }
  }

  @Override
  public Optional<String> objection(Disturbance disturbance) {
    return meshes.stream().flatMap(mesh -> mesh.objection(disturbance).stream()).findFirst();
  }

  @Override
  public Optional<String> objection(Set<Link> links, Disturbance disturbance) {
    var each = meshes.stream().map(mesh -> mesh.objection(links, disturbance)).toList();
    return each.contains(Optional.<String>empty()) || each.isEmpty()
        ? objection(disturbance)
        : each.get(0);
  }

  private void requireProxies(Set<Link> links) {
    for (Link link : links) {
      if (meshes.stream().noneMatch(mesh -> mesh.concerns(link))) {
        throw new IllegalArgumentException(
            "there is no link from " + link.from() + " to " + link.to());
      }
    }
  }

  private static Set<Link> concerning(LinkMesh mesh, Set<Link> links) {
    return links.stream().filter(mesh::concerns).collect(Collectors.toSet());
  }

  @Override
  public void heal() {
    each("healing links", LinkMesh::heal);
  }

  @Override
  public void close() {
    each("deleting proxies", LinkMesh::close);
  }
}
