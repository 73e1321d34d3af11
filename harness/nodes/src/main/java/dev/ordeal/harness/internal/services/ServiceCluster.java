package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Pressure;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.DamageTolerance;
import dev.ordeal.harness.cluster.internal.Steps;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.cluster.internal.capabilities.DiskSteps;
import dev.ordeal.harness.cluster.internal.capabilities.DiskWrites;
import dev.ordeal.harness.cluster.internal.capabilities.Failovers;
import dev.ordeal.harness.cluster.internal.capabilities.Isolation;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.Leaders;
import dev.ordeal.harness.cluster.internal.capabilities.LeftoverConnections;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.internal.capabilities.ServerKinds;
import dev.ordeal.harness.cluster.internal.capabilities.TmpfsMounts;
import dev.ordeal.harness.cluster.internal.capabilities.Versions;
import dev.ordeal.harness.internal.Capabilities;
import dev.ordeal.harness.internal.debug.Debugging;
import dev.ordeal.harness.internal.nodes.Launcher;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.nodes.Supervisor;
import dev.ordeal.harness.internal.packets.PacketLinks;
import dev.ordeal.harness.internal.supervision.Addressing;
import dev.ordeal.harness.internal.supervision.ClientTimeout;
import dev.ordeal.harness.internal.supervision.DataArchiving;
import dev.ordeal.harness.internal.supervision.FirstStartHook;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import dev.ordeal.harness.internal.supervision.LinkMonitor;
import dev.ordeal.harness.internal.supervision.Supervision;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A cluster of real nodes: processes, containers, nodes that were running already, or a mix. It
 * starts each service after its dependencies, and gives all nodes the same lifecycle.
 */
public final class ServiceCluster implements Cluster {
  /** The name of the backend whose services have names. */
  public static final String STACK = "services";

  private static final Set<Class<?>> PER_SERVICE =
      Set.of(
          Disks.class,
          DiskSteps.class,
          DiskWrites.class,
          Clocks.class,
          Jvms.class,
          Pressure.class,
          Storage.class,
          DataFiles.class);

  private final Topology topology;
  private final ClusterParts parts;
  private final Supervisor supervisor;
  private final ServiceProcesses processes;
  private final FirstStartHook hook;
  private final Capabilities capabilities = new Capabilities();
  private final Thread atExit = new Thread(this::close, "ordeal-close-cluster");
  private volatile List<Node> nodes = List.of();
  private boolean isClosed;

  private ServiceCluster(Topology topology, Site site) {
    this.topology = topology;
    this.parts = new ClusterParts(site, topology);
    this.supervisor = new Supervisor(this::nodes, this::launcher);
    this.hook = site.hook(FirstStartHook.class).orElse(FirstStartHook.NONE);
    this.processes = new ServiceProcesses(parts, supervisor);
    capabilities
        .with(Processes.class, () -> processes)
        .with(Supervision.class, () -> supervisor)
        .with(Failovers.class, () -> new ServiceFailovers(parts))
        .with(DamageTolerance.class, topology::damageTolerance)
        .with(Addressing.class, parts::addressing)
        .<TmpfsMounts>with(TmpfsMounts.class, () -> node -> host(node.name()).tmpfsMounts(node))
        .withAny(Network.class, this::network)
        .withSingle(Probes.class, this::probes)
        .withAny(Traffic.class, this::traffic)
        .withAny(LinkRequests.class, () -> parts.wiring().mesh().requests())
        .withAny(LeftoverConnections.class, () -> parts.wiring().mesh().requests())
        .withAny(LinkMonitor.Source.class, this::proxied)
        .<Leaders>with(Leaders.class, ServiceLeaders::new)
        .withAny(Leadership.class, () -> leaderWait().map(LeaderWait::leadership));
    if (startsNodes()) {
      capabilities.with(Deaths.class, () -> processes).with(Logs.class, parts::logs);
      capabilities.with(DataArchiving.class, parts.data()::kept);
    }
    if (startsNodes() || topology.isNamed()) {
      JvmThreads.Finder jvms = node -> host(node).threads(node);
      capabilities.with(JvmThreads.Finder.class, () -> jvms);
    }
    if (startsNodes()
        && !isOnHosts()
        && (parts.wants(JvmPoints.class)
            || topology.services().stream().anyMatch(parts::hasPoints))) {
      capabilities.with(JvmPoints.class, parts.agents()::points);
    }
    if (topology.isNamed()) {
      capabilities.with(Services.class, topology::described).with(Roles.class, topology::roles);
      capabilities.with(Versions.class, () -> processes).with(Isolation.class, topology::isolation);
      capabilities.withAny(ClientTimeout.class, topology::clientTimeout);
      capabilities.with(ServerKinds.class, topology::serverKinds);
    }
  }

  /**
   * Starts a cluster, and returns when all its nodes are ready.
   *
   * @param services the services; clients connect to the first
   * @throws SetupFailure if it cannot start; anything that was started is stopped again
   */
  public static ServiceCluster open(List<ServiceSpec> services, Site site) {
    try {
      var resolved =
          services.stream().map(spec -> spec.runner().resolve(spec)).map(LinkTls::resolve).toList();
      requirePorts(resolved);
      for (ServiceSpec service : resolved) {
        Optional<String> obstacle = Declaration.obstacle(service);
        if (obstacle.isPresent()) {
          throw new SetupFailure(obstacle.get());
        }
      }
      Debugging.requireAmong(
          resolved.stream()
              .filter(one ->
                  one.kind() == Runner.Kind.PROCESSES
                      && !one.nodes().options().contains(NodeSettings.Option.PACKETS))
              .flatMap(one -> Stream.concat(Stream.of(one.name()), one.nodeNames().stream()))
              .filter(name -> !name.isEmpty())
              .distinct()
              .toList());
      return new ServiceCluster(new Topology(resolved), site).opened();
    } catch (IllegalStateException | UncheckedIOException failure) {
      throw new SetupFailure(String.valueOf(failure.getMessage()), failure);
    }
  }

  /** A link that no proxy carries would be spared by every fault, without notice. */
  private static void requirePorts(List<ServiceSpec> services) {
    var entry = services.get(0);
    for (ServiceSpec service : services) {
      boolean isCalled =
          service.name().equals(entry.name())
              || services.stream().anyMatch(one -> one.dependencies().contains(service.name()));
      if (isCalled
          && !service.isJob()
          && service.kind() == Runner.Kind.CONTAINERS
          && service.ports().isEmpty()) {
        throw new SetupFailure(
            ("clients or other services connect to %s, but its port is not known: declare"
                    + " it with .port(...), or with expose in a Compose file. If it is a job,"
                    + " declare it with .runsOnce()")
                .formatted(service.name()));
      }
    }
  }

  private Launcher launcher(Node node) {
    var host = parts.host(node.name());
    return topology.isJob(host.spec()) ? new JobLauncher((StartingHost) host) : host;
  }

  private ServiceCluster opened() {
    try {
      if (!topology.nodes(Runner.Kind.PROCESSES).isEmpty()) {
        Runtime.getRuntime().addShutdownHook(atExit);
      }
      connect();
      hook.attach(this);
      for (List<ServiceSpec> stage : topology.stages()) {
        stage.forEach(service -> host(service).launchFirst(nodesOf(service)));
        if (!awaitFirstStart(stage.stream().filter(one -> !topology.mayBeJob(one)).toList())) {
          return this;
        }
      }
      if (!awaitPossibleJobs()) {
        return this;
      }
      parts.opened();
      var broken = parts.broken();
      if (broken.isPresent()) {
        throw new SetupFailure(broken.get());
      }
      supervisor.restartOnExit();
      parts.printed().flush();
      return this;
    } catch (RuntimeException | Error failure) {
      try {
        close();
      } catch (RuntimeException second) {
        failure.addSuppressed(second);
      }
      throw failure;
    }
  }

  private boolean awaitFirstStart(List<ServiceSpec> services) {
    var launched = services.stream().flatMap(one -> nodesOf(one).stream()).toList();
    return supervisor.awaitFirstStart(launched, hook);
  }

  private boolean awaitPossibleJobs() {
    var possible = topology.services().stream().filter(topology::mayBeJob).toList();
    long began = System.nanoTime();
    for (ServiceSpec service : possible) {
      var detection = new JobDetection((StartingHost) host(service), began);
      if (nodesOf(service).stream().allMatch(detection::completes)) {
        topology.markAsJob(service);
      }
    }
    return awaitFirstStart(possible);
  }

  private synchronized void connect() {
    if (isClosed) {
      throw new IllegalStateException("the cluster is closed");
    }
    parts.printed().start();
    parts.data().open(processes::killTogether);
    parts.hosts().forEach(ServiceHost::prepare);
    var names = topology.nodes();
    boolean hasLocalLinks =
        Stream.concat(Stream.of(Network.CLIENTS), names.stream())
            .anyMatch(from -> names.stream().anyMatch(to -> isLocal(new Link(from, to))));
    if (hasLocalLinks) {
      var routes =
          new LocalLinks.Routes(
              names,
              this::isLocal,
              node -> topology.of(node).ports(),
              (node, port) -> parts.host(node).address(node, port),
              parts.ports()::take);
      parts.wiring().add(new LocalLinks(routes, parts.seed()));
    }
    parts.tls().terminate();
    nodes = names.stream().map(this::node).toList();
  }

  private Node node(String name) {
    return new ServiceNode(name, parts, () -> leaderWait(host(name)).or(this::leaderWait));
  }

  private boolean isLocal(Link link) {
    return topology.isProxied(link.from(), link.to())
        && topology.of(Topology.proxySide(link.from(), link.to())).kind() != Runner.Kind.CONTAINERS;
  }

  /** Returns the host of a node. */
  public ServiceHost host(String node) {
    return parts.host(node);
  }

  private ServiceHost host(ServiceSpec service) {
    return host(service.nodeNames().get(0));
  }

  private List<Node> nodesOf(ServiceSpec service) {
    return nodes.stream().filter(node -> service.nodeNames().contains(node.name())).toList();
  }

  /** Prefers the leader of the system under test to those of the clusters that it uses. */
  private Optional<LeaderWait> leaderWait() {
    return parts.hosts().stream()
        .sorted(Comparator.comparing(host -> host.spec().isFailoverCluster()))
        .flatMap(host -> leaderWait(host).stream())
        .findFirst();
  }

  private Optional<LeaderWait> leaderWait(ServiceHost host) {
    var own = nodesOf(host.spec());
    return host.leadership(own).map(leadership -> new LeaderWait(host, own, leadership));
  }

  private boolean startsNodes() {
    return topology.services().stream().anyMatch(ServiceSpec::isStarted);
  }

  private boolean isOnHosts() {
    return !topology.nodes(Runner.Kind.HOSTS).isEmpty();
  }

  private <T> Optional<T> first(Function<ServiceHost, Optional<T>> offer) {
    return parts.hosts().stream().flatMap(host -> offer.apply(host).stream()).findFirst();
  }

  private final class ServiceLeaders implements Leaders {
    @Override
    public Optional<Supplier<List<Node>>> among(List<String> ofService) {
      if (ofService.isEmpty()) {
        return Optional.empty();
      }
      ServiceHost host = host(ofService.get(0));
      List<Node> own = nodesOf(host.spec());
      return host.leadership(own).map(any -> () -> host.claimants(own));
    }

    @Override
    public List<String> latest(List<String> ofService) {
      return ofService.isEmpty() ? List.of() : host(ofService.get(0)).standingClaims();
    }

    @Override
    public Set<String> shardsOf(String node) {
      return host(node).shardsOf(node);
    }
  }

  private Optional<Network> network() {
    return parts
        .packets()
        .map(PacketLinks::network)
        .or(() -> Optional.of(parts.wiring()).filter(wiring -> !wiring.isEmpty()));
  }

  private Optional<Probes> probes() {
    var packets = parts.packets();
    return ServiceProbes.of(parts)
        .map(byProxy -> packets.map(links -> links.probes(byProxy)).orElse(byProxy));
  }

  private Optional<Traffic> traffic() {
    return parts.packets().map(PacketLinks::traffic).or(this::proxied);
  }

  private Optional<ServiceTraffic> proxied() {
    return parts.wiring().isEmpty()
        ? Optional.empty()
        : parts
            .wiring()
            .mesh()
            .traffic(Set::of)
            .map(seen -> new ServiceTraffic(parts, supervisor, seen));
  }

  @Override
  public String backend() {
    return topology.isNamed() ? STACK : topology.services().get(0).kind().word();
  }

  @Override
  public List<Node> nodes() {
    return nodes;
  }

  @Override
  public <C> Optional<C> capability(Class<C> kind) {
    return PER_SERVICE.contains(kind)
        ? PerService.joint(kind, parts)
        : capabilities.get(kind).or(() -> first(host -> host.capabilities().get(kind)));
  }

  @Override
  public Optional<String> whyNot(Class<?> kind) {
    if (kind == Network.class) {
      return Optional.of(
          "its nodes are in the test's JVM, so clients call them directly and there are no network"
              + " links");
    } else if (isOnHosts() && (PER_SERVICE.contains(kind) || kind == JvmPoints.class)) {
      return Optional.of("that is not supported on hosts; run the trial on local nodes too");
    }
    if (kind == DataFiles.class && startsNodes()) {
      return Optional.of("the files of a container can be reached only with .withDisks()");
    }
    return PER_SERVICE.contains(kind) && !startsNodes()
        ? Optional.of(
            "Ordeal did not start the nodes; start them with a ProcessBackend or a"
                + " ContainerBackend")
        : Optional.empty();
  }

  /** Ends each service before its dependencies. A step that fails does not prevent the others. */
  @Override
  public void close() {
    supervisor.close();
    parts.controllers().close();
    parts.logs().close();
    synchronized (this) {
      isClosed = true;
      var steps = new ArrayDeque<Runnable>();
      parts.hosts().forEach(host -> steps.addFirst(host::close));
      steps.add(parts.advertised()::close);
      steps.add(parts.hostNames()::close);
      parts.wiring().servers().forEach(server -> steps.add(server::close));
      steps.addAll(
          List.of(
              parts.ports()::close, this::forgetHook, parts.agents()::close, parts.data()::close));
      steps.add(parts.printed()::close);
      Steps.runAll(steps);
    }
  }

  private void forgetHook() {
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException inService) {
      // The JVM is shutting down, and this code is running in the hook.
    }
  }
}
