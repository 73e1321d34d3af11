package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.processes.SshHosts;
import dev.ordeal.harness.cluster.processes.internal.ProcessRunner;
import dev.ordeal.harness.internal.containers.nodes.ContainerRunner;
import dev.ordeal.harness.internal.hosts.HostSettings;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.Declaration;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceCluster;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.Topology;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A backend whose cluster consists of named {@link Service}s. Each service starts when its
 * dependencies are ready, and reaches the others through proxies that can inject faults.
 *
 * <pre>{@code
 * var db = Service.container("db", postgres);
 * var app = Service.java("app", Shop.class).replicas(2).dependsOn(db).readyAt("/health")
 *     .arguments("--server.port=${port}", "--db=${db.address}");
 * trial.on(Stack.of(app, db))
 * }</pre>
 */
public final class Stack implements Backend {
  /** The services by name; clients connect to the first. */
  private final Map<String, Service> services = new LinkedHashMap<>();

  private final Topology topology;

  private final boolean hasPackets;

  private final Optional<SshHosts> hosts;

  Stack(List<Service> listed) {
    this(listed, false, Optional.empty());
  }

  private Stack(List<Service> listed, boolean hasPackets, Optional<SshHosts> hosts) {
    this.hosts = hosts;
    this.hasPackets = hasPackets;
    listed.forEach(this::add);
    var names = Set.copyOf(services.keySet());
    listed.forEach(service -> addDependencies(service, names));
    topology = new Topology(specs());
    if (listed.get(0).spec().ports().isEmpty()) {
      throw new IllegalArgumentException(
          "clients connect to the first service, but "
              + listed.get(0)
              + " has no port: list another first");
    }
    for (ServiceSpec spec : specs()) {
      Optional<String> obstacle = Declaration.obstacle(spec);
      if (obstacle.isPresent()) {
        throw new IllegalArgumentException(obstacle.get());
      }
    }
    var leaders =
        specs().stream()
            .filter(spec -> spec.nodes().leader().isPresent() && !spec.isFailoverCluster())
            .toList();
    if (leaders.size() > 1) {
      throw new IllegalArgumentException(
          "only one service can have a leader, but these do: "
              + leaders.stream().map(ServiceSpec::name).toList());
    }
    if (hasPackets) {
      PacketServices.require(specs());
    }
    hosts.ifPresent(any -> PacketServices.requireForHosts(specs()));
  }

  /**
   * Returns a stack of the given services and all their dependencies. A listed service takes the
   * place of a dependency with the same name.
   *
   * @param entry the service to which clients connect
   * @throws IllegalArgumentException if two different services have the same name, or a service
   *     would ignore one of its options
   */
  public static Stack of(Service entry, Service... others) {
    return new Stack(Stream.concat(Stream.of(entry), Stream.of(others)).toList());
  }

  private void add(Service service) {
    var known = services.putIfAbsent(service.name(), service);
    if (known != null && known != service) {
      throw new IllegalArgumentException(
          "two different services are named "
              + service.name()
              + ": rename one, or list only the one to use");
    }
  }

  private void addDependencies(Service service, Set<String> listed) {
    for (Service dependency : service.dependencies()) {
      if (!listed.contains(dependency.name())) {
        add(dependency);
        addDependencies(dependency, listed);
      }
    }
  }

  /**
   * Returns the service with the given name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Service service(String name) {
    var service = services.get(name);
    if (service == null) {
      throw new IllegalArgumentException(
          "there is no service " + name + "; the services are " + services.keySet());
    }
    return service;
  }

  /** Returns a copy in which the named service is changed by the function. */
  public Stack with(String name, UnaryOperator<Service> change) {
    return with(change.apply(service(name)));
  }

  /**
   * Returns a copy with one more service, or in which it replaces the service of the same name. A
   * replacement that declares no port number keeps that of the replaced service, so that a stub can
   * stand in for a container.
   */
  public Stack with(Service service) {
    var all = new LinkedHashMap<>(services);
    all.merge(service.name(), service, Stack::replacing);
    return new Stack(List.copyOf(all.values()), hasPackets, hosts);
  }

  /**
   * Returns a copy whose nodes each have an IP address and connect to each other directly, and that
   * partitions the network by dropping packets. Use this for nodes that cannot be made to connect
   * through a proxy, or that use UDP. Links between nodes can then only be cut, while the links of
   * the clients keep all faults.
   *
   * <p>The services must be all containers or all processes. The requirements are those of {@code
   * ContainerBackend.packets()} or {@code ProcessBackend.packets()}. A process must listen on
   * {@code ${host}}, which is then also its advertised address.
   *
   * <p>These services are not supported: stubs and running services, services with {@link
   * Service#https()} or {@link Service#withHostName()}, replicated containers, and the local
   * PostgreSQL, MySQL and RabbitMQ unless they are replicated.
   *
   * @throws IllegalArgumentException if a service cannot run this way; the message has the fix
   */
  public Stack packets() {
    return new Stack(List.copyOf(services.values()), true, hosts);
  }

  /**
   * Returns a copy whose nodes run on other machines. They connect to each other directly, so their
   * links can only be cut, as with {@link #packets}. The setting {@code ordeal.hosts} has the same
   * effect on a stack that has processes.
   *
   * @throws IllegalArgumentException unless all services are from {@link Service#process} or {@link
   *     Service#java}, or are {@linkplain Service#replicated replicated} servers
   */
  public Stack on(SshHosts hosts) {
    return new Stack(List.copyOf(services.values()), hasPackets, Optional.of(hosts));
  }

  private Optional<HostSettings> remote() {
    return ProcessRunner.hosts(hosts)
        .filter(any -> !topology.nodes(Runner.Kind.PROCESSES).isEmpty());
  }

  private static Service replacing(Service old, Service replacement) {
    var spec =
        replacement.spec().withAliases(old.spec().aliases()).withLinkNames(old.spec().linkNames());
    boolean isUnnumbered =
        !spec.ports().isEmpty() && spec.number(LinkLayout.FIRST) == ServiceSpec.UNNUMBERED;
    return replacement.with(
        isUnnumbered ? spec.withPort(LinkLayout.FIRST, old.spec().number(LinkLayout.FIRST)) : spec);
  }

  private List<ServiceSpec> specs() {
    return services.values().stream()
        .map(Service::spec)
        .map(spec -> hasPackets ? spec.with(spec.nodes().with(NodeSettings.Option.PACKETS)) : spec)
        .toList();
  }

  @Override
  public String name() {
    return ServiceCluster.STACK;
  }

  @Override
  public String describe() {
    return topology.services().stream().map(Stack::describe).collect(Collectors.joining(", "))
        + remote().map(all -> " " + all.describe()).orElse("")
        + (hasPackets ? "; links between nodes cut by dropping packets" : "");
  }

  private static String describe(ServiceSpec spec) {
    int count = spec.nodes().count();
    var what =
        switch (spec.kind()) {
          case PROCESSES, HOSTS -> count == 1 ? "a process" : count + " processes";
          case CONTAINERS ->
              (count == 1 ? "" : count + " of ") + ((ContainerRunner) spec.runner()).what();
          case RUNNING -> "running";
        };
    return spec.name() + " (" + what + ")";
  }

  @Override
  public Cluster open(Site site) {
    var remote = remote();
    if (remote.isEmpty()) {
      return ServiceCluster.open(specs(), site);
    }
    try {
      PacketServices.requireForHosts(specs());
    } catch (IllegalArgumentException unfit) {
      throw new SetupFailure(unfit.getMessage() + ", or unset ordeal.hosts", unfit);
    }
    return ServiceCluster.open(
        specs().stream().map(spec -> ProcessRunner.on(remote.get(), spec)).toList(), site);
  }
}
