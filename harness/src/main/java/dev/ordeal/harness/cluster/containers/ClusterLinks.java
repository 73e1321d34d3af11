package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.links.LinkMesh;
import dev.ordeal.harness.cluster.links.LinkMeshes;
import dev.ordeal.harness.internal.AccessMode;
import dev.ordeal.harness.internal.InParallel;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import org.testcontainers.containers.GenericContainer;

/**
 * The proxies for all links of a container cluster. Each machine runs one proxy container for the
 * links that start at its nodes. A link between two machines is therefore cut at its source,
 * independently of other faults.
 */
final class ClusterLinks implements AutoCloseable {
  private final Fleet fleet;
  private final Map<Machine, LinksContainer> servers;
  private final LinkMeshes mesh;

  private ClusterLinks(Fleet fleet, Map<Machine, LinksContainer> servers, LinkMeshes mesh) {
    this.fleet = fleet;
    this.servers = servers;
    this.mesh = mesh;
  }

  /**
   * Starts the proxy containers.
   *
   * @param network the id of the nodes' network
   * @param adopt attaches a container to that network under the given name
   */
  static ClusterLinks open(
      Fleet fleet,
      List<String> nodes,
      ContainerSettings settings,
      long seed,
      String network,
      BiConsumer<GenericContainer<?>, String> adopt) {
    var servers = new LinkedHashMap<Machine, LinksContainer>();
    for (Machine machine : fleet.used()) {
      var alias = LinksContainer.ALIAS + (fleet.isSwarm() ? servers.size() + 1 : "");
      var server = new LinksContainer(fleet, machine, alias, nodes, settings, seed, network);
      adopt.accept(server.container(), alias);
      servers.put(machine, server);
    }
    var meshes = new ConcurrentLinkedQueue<LinkMesh>();
    try {
      InParallel.run(
          "starting the proxy containers",
          servers.keySet(),
          machine -> {
            var server = Objects.requireNonNull(servers.get(machine));
            server.start();
            fleet.measure(machine, server.access().gateway());
            meshes.add(LinkMesh.open(server.access().control(), nodes, server));
          });
    } catch (RuntimeException failure) {
      servers.values().forEach(LinksContainer::disconnect);
      throw failure;
    }
    return new ClusterLinks(fleet, servers, new LinkMeshes(meshes));
  }

  LinkMeshes mesh() {
    return mesh;
  }

  /** Returns the proxy container on a node's machine. */
  LinksContainer of(String node) {
    return Optional.ofNullable(servers.get(fleet.of(node))).orElseThrow();
  }

  /** Returns the address at which a probe from this JVM reaches a link's proxy. */
  HostPort probedLink(String from, String to) {
    return of(from.equals(LinkMesh.CLIENTS) ? to : from).probedLink(from, to);
  }

  /** Registers the source ports of probes. In indirect mode, the gateway marks probes instead. */
  void probesComeFrom(Collection<Integer> ports) {
    if (mode() == AccessMode.DIRECT) {
      mesh.probesComeFrom(ports);
    }
  }

  AccessMode mode() {
    return servers.values().stream().anyMatch(server -> server.access().isDirect())
        ? AccessMode.DIRECT
        : AccessMode.INDIRECT;
  }

  /** Describes how a proxy container exited, or returns empty if all are running. */
  Optional<String> ended() {
    return servers.values().stream().flatMap(server -> server.ended().stream()).findFirst();
  }

  /** Disconnects first: the proxies end with their containers, which may no longer respond. */
  @Override
  public void close() {
    servers.values().forEach(LinksContainer::disconnect);
    mesh.close();
  }
}
