package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.harness.internal.agent.Agents;
import dev.ordeal.harness.internal.nodes.FileLogs;
import dev.ordeal.harness.internal.nodes.PrivateLogs;
import dev.ordeal.harness.internal.packets.PacketLinks;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.harness.internal.sockets.DirectCalls;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** What the {@link ServiceHost}s of one cluster share. */
public final class ClusterParts {
  private final Site site;
  private final Topology topology;
  private final Wiring wiring;
  private final ServiceAddressing addressing;
  private final NodeData data;
  private final FileLogs logs;
  private final PrivateLogs printed;
  private final Agents agents;
  private final LinkTls tls;
  private final TrustFiles trust;
  private final DirectCalls directCalls = new DirectCalls();
  private final LoopbackPorts ports = new LoopbackPorts();
  private final AdvertisedAddresses advertised = new AdvertisedAddresses(this);
  private final Controllers controllers = new Controllers(this);
  private final HostNames hostNames = new HostNames(this);
  private final Map<String, ServiceHost> hosts = new LinkedHashMap<>();
  private final Map<String, AtomicLong> lookups = new ConcurrentHashMap<>();
  private volatile Optional<PacketLinks> packets = Optional.empty();

  ClusterParts(Site site, Topology topology) {
    this.site = site;
    this.topology = topology;
    this.printed = new PrivateLogs(site.logs(), topology.nodes());
    this.wiring = new Wiring(topology);
    this.addressing = new ServiceAddressing(topology);
    this.agents = new Agents(this::logFile, new AgentPeers(topology, wiring));
    this.data = new NodeData(site, topology);
    this.tls = new LinkTls(topology, wiring);
    this.trust = new TrustFiles(tls.identities(), data);
    this.logs =
        new FileLogs(
            node -> logFile(node.name()),
            node -> host(node.name()).flushLog(node),
            (node, hasColours) -> host(node.name()).logDoubt(node, hasColours));
    topology.services().forEach(spec -> hosts.put(spec.name(), spec.runner().host(spec, this)));
  }

  public long seed() {
    return site.seed();
  }

  public Topology topology() {
    return topology;
  }

  public Wiring wiring() {
    return wiring;
  }

  public AdvertisedAddresses advertised() {
    return advertised;
  }

  public HostNames hostNames() {
    return hostNames;
  }

  public NodeData data() {
    return data;
  }

  /** Returns the source of free loopback ports, which stay reserved until the cluster closes. */
  public LoopbackPorts ports() {
    return ports;
  }

  ServiceAddressing addressing() {
    return addressing;
  }

  DirectCalls directCalls() {
    return directCalls;
  }

  Controllers controllers() {
    return controllers;
  }

  LinkTls tls() {
    return tls;
  }

  public TrustFiles trust() {
    return trust;
  }

  FileLogs logs() {
    return logs;
  }

  PrivateLogs printed() {
    return printed;
  }

  /** Returns the file to which a node prints, with its credentials. */
  public Path logFile(String node) {
    return printed.of(node);
  }

  /** Returns the copy of that file in the run's folder. */
  public Path storedLog(String node) {
    return site.logs().resolve(node + ".log").toAbsolutePath();
  }

  /** Returns the hosts, each after those of its dependencies. */
  public List<ServiceHost> hosts() {
    return List.copyOf(hosts.values());
  }

  /**
   * Returns the host of a node.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public ServiceHost host(String node) {
    return Objects.requireNonNull(hosts.get(topology.of(node).name()));
  }

  /** Returns the host of a node to which the caller, which is no node, is about to connect. */
  ServiceHost visit(String node) {
    lookups(node).incrementAndGet();
    return host(node);
  }

  AtomicLong lookups(String node) {
    return lookups.computeIfAbsent(node, any -> new AtomicLong());
  }

  /** Completes the setup, after all nodes have become ready. */
  void opened() {
    hosts().forEach(ServiceHost::opened);
    var ends = new LinkedHashMap<String, PacketLinks.End>();
    hosts().forEach(host -> ends.putAll(host.packetEnds()));
    if (!ends.isEmpty()) {
      packets = Optional.of(new PacketLinks(ends, wiring, wiring.mesh().traffic(Set::of)));
    }
  }

  /** Returns the links between the nodes, if they are cut by dropping packets. */
  Optional<PacketLinks> packets() {
    return packets;
  }

  /** Returns how the proxies, the network or the setup of the cluster have failed, if they have. */
  Optional<String> broken() {
    return wiring
        .broken()
        .or(() -> packets.flatMap(PacketLinks::broken))
        .or(() -> hosts().stream().flatMap(host -> host.broken().stream()).findFirst())
        .or(() -> controllers.failure().map(Throwable::getMessage))
        .or(tls::broken);
  }

  public Agents agents() {
    return agents;
  }

  /** Returns whether the nodes of a service get the agent for their I/O points. */
  boolean hasPoints(ServiceSpec service) {
    boolean isHarmless =
        service.isNamed()
            && service.kind() == Runner.Kind.PROCESSES
            && (topology.servesClients(service.nodeNames().get(0))
                || !service.dependencies().isEmpty());
    return !service.isExempt()
        && (wants(JvmPoints.class) || (isHarmless && wants(JvmPoints.WhereHarmless.class)));
  }

  /** Returns whether the trial that opens the cluster forbids lines in the log of a node. */
  boolean isLogSearched(String node) {
    return site.hook(WholeLogs.Searched.class)
        .filter(logs -> logs.includes(topology.of(node).name(), node))
        .isPresent();
  }

  /** Returns whether the plan needs a capability that is offered only on demand. */
  boolean wants(Class<?> capability) {
    return site.wanted().contains(capability);
  }
}
