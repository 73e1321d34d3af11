package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.command.CreateContainerCmd;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Pressure;
import dev.ordeal.harness.cluster.Processes.Ending;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.cluster.internal.capabilities.Versions;
import dev.ordeal.harness.internal.AccessMode;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.agent.Agents;
import dev.ordeal.harness.internal.containers.engine.ContainerInternals;
import dev.ordeal.harness.internal.containers.links.ContainerNetwork;
import dev.ordeal.harness.internal.containers.links.ForwarderCommand;
import dev.ordeal.harness.internal.containers.sidecars.Sidecars;
import dev.ordeal.harness.internal.jvm.LocalJvms;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.nodes.NodeSettings.Option;
import dev.ordeal.harness.internal.nodes.Redirection;
import dev.ordeal.harness.internal.nodes.Terminal;
import dev.ordeal.harness.internal.packets.PacketFilter;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.StartingHost;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.internal.sockets.NodeSockets;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import dev.ordeal.results.internal.secrets.Secrets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/** Runs the nodes of one service as containers in the cluster's {@link ContainerNetwork}. */
final class ContainerHost extends StartingHost {
  private static final String AGENT = "/ordeal-agent";
  private static final Duration POLL = Duration.ofMillis(40);

  private final ContainerRunner runner;
  private final Map<String, NodeContainer> containers = new ConcurrentHashMap<>();
  private final Map<String, DiskMounts> disks = new ConcurrentHashMap<>();

  /** The paths to which the engine copies files when it creates each node's next container. */
  private final Map<String, List<String>> copiedFiles = new ConcurrentHashMap<>();

  private final Sidecars sidecars = new Sidecars();
  private final InitialFiles initialFiles;
  private final MappedPorts mappedPorts;
  private volatile @Nullable ContainerNetwork network;
  private final Map<String, Function<NodePlace, ? extends GenericContainer<?>>> factories =
      new ConcurrentHashMap<>();
  private Optional<ContainerClocks> clocks = Optional.empty();
  private volatile boolean closed;

  ContainerHost(ServiceSpec spec, ContainerRunner runner, ClusterParts parts) {
    super(spec, parts);
    this.runner = runner;
    this.initialFiles = new InitialFiles(spec, parts.data());
    this.mappedPorts = new MappedPorts(spec, parts.advertised());
    capabilities()
        .with(Pressure.class, () -> new ContainerPressure(this::container))
        .withAny(Machines.class, () -> network().fleet().machines())
        .with(AccessMode.class, () -> network().mode())
        .withAny(Clocks.class, () -> clocks)
        .with(Jvms.class, () -> new LocalJvms(node -> container(node).localPids()))
        .withAny(DataFiles.class, this::files)
        .with(Storage.class, this::storage);
  }

  /** An engine can neither delete a file of a stopped container, nor change a part of one. */
  private Optional<DataFiles> files() {
    return has(Option.DISKS) ? Optional.of(parts().data().files(this::alive)) : Optional.empty();
  }

  private Storage storage() {
    return has(Option.DISKS)
        ? parts().data().storage(this::alive)
        : new ContainerStorage(this::container, runner.data());
  }

  private ContainerNetwork network() {
    return Objects.requireNonNull(network, "the cluster is not open yet");
  }

  NodeContainer container(Node node) {
    return ofNode(containers, node);
  }

  @Override
  protected void prepare() {
    var shared = ContainerNetwork.of(parts(), runner.network());
    network = shared;
    var names = spec().nodeNames();
    prepareAgents();
    if (usesFaketime()) {
      var probe = spec().nodes().probe();
      clocks =
          Optional.of(
              new ContainerClocks(
                  clockFolder(), names, this::container, this::probedAddress, probe));
    }
    Stream.concat(Stream.of(Versions.INITIAL), spec().versions().stream())
        .forEach(version -> factories.put(version, source(version).on(shared.fleet().first())));
    shared.open();
    if (has(Option.PACKETS)) {
      sidecars.prepare(shared.fleet(), names);
    } else {
      names.forEach(name -> shared.forwarder(name).ifPresent(command -> forward(name, command)));
    }
  }

  private void forward(String node, ForwarderCommand command) {
    if (!runner.containers().createsObjects()) {
      throw new SetupFailure(
          ("the service %s is one Testcontainers object, which cannot depend on a cluster that"
                  + " fails over: pass Service.container a supplier of new objects instead")
              .formatted(spec().name()));
    }
    sidecars.forward(network().fleet().of(node).engine(), node, command);
  }

  private ContainerRunner.Source source(String version) {
    return ((ContainerRunner) spec().inVersion(version).runner()).containers();
  }

  @Override
  protected void versionChanged(Node node) {
    var files = program(node.name()).files().apply(place(node.name(), runner.data())).keySet();
    initialFiles.keepDuring(node.name(), () -> container(node).replace(runner.data(), files));
  }

  @Override
  protected void spawn(List<Node> nodes) {
    for (String name : spec().nodeNames()) {
      var engine = network().fleet().of(name).engine();
      var log = new ContainerLog(parts().logFile(name));
      containers.put(name, new NodeContainer(engine, name, () -> configured(name), log));
    }
    InParallel.run("starting " + nodes, nodes, this::spawn);
    network().discover(spec(), () -> ContainerSockets.listening(containers));
  }

  @Override
  protected void spawn(Node node) {
    clocks.ifPresent(clock -> clock.starting(node.name()));
    var disk = Optional.ofNullable(disks.get(node.name()));
    disk.ifPresent(DiskMounts::prepare);
    initialFiles.starting(node.name());
    container(node).start();
    List<String> copied = copiedFiles.remove(node.name());
    if (copied != null) {
      disk.ifPresent(mounts -> mounts.sync(copied));
    }
  }

  private GenericContainer<?> configured(String name) {
    var place = place(name, runner.data());
    var container = Objects.requireNonNull(factories.get(version(name))).apply(place);
    if (has(Option.DISKS)) {
      enableFsync(container);
    }
    var command = program(name).command().apply(place);
    if (!command.isEmpty()) {
      container.setCommand(command.toArray(String[]::new));
    }
    program(name).environment().apply(place).forEach(container::addEnv);
    if (isLogSearched(name)) {
      container.withCreateContainerCmdModifier(create -> create.withTty(true));
      startsOnTerminal(name, container.getEnvMap());
    } else if (Terminal.isNeededBy(command)) {
      startsWithoutTerminal(name, "");
    }
    Secrets.remember(command, container.getEnvMap());
    Map<String, String> files = program(name).files().apply(place);
    if (!runner.isPlain()) {
      files.forEach((path, text) -> container.withCopyToContainer(Transferable.of(text), path));
    }
    parts()
        .trust()
        .copy(
            Stream.of(List.of(container.getCommandParts()), container.getEnv(), files.values())
                .flatMap(Collection::stream),
            (path, bytes) -> container.withCopyToContainer(Transferable.of(bytes), path));
    if (runner.isPlain()) {
      container.withCreateContainerCmdModifier(this::runAsProcess);
    } else {
      spec()
          .server()
          .flatMap(KnownServer::stopSignal)
          .ifPresent(signal -> stopWith(container, signal));
    }
    clocks.ifPresent(clock -> clock.mountInto(container, name));
    parts().agents().folder(name).ifPresent(folder -> addAgent(container, folder));
    network().addNode(container, name);
    sidecars.host(name, container);
    mappedPorts.showIn(container, name);
    network().fleet().provide(container, network().fleet().of(name));
    if (has(Option.DISKS)) {
      disks.computeIfAbsent(name, _ -> layOutDisk(place)).addTo(container);
    }
    parts().data().withhold(place, files);
    initialFiles.addTo(container, place, runner.isPlain() ? files : Map.of());
    if (has(Option.DISKS)) {
      copiedFiles.put(name, ContainerInternals.copiedPaths(container));
    }
    return container;
  }

  /**
   * Testcontainers starts PostgreSQL without fsync, so that a power loss would corrupt it. Any
   * other command is the user's choice.
   */
  private static void enableFsync(GenericContainer<?> container) {
    if (KnownServer.ofClass(container.getClass()).equals(Optional.of(KnownServer.POSTGRESQL))
        && List.of(container.getCommandParts()).equals(List.of("postgres", "-c", "fsync=off"))) {
      container.setCommand("postgres");
    }
  }

  /** A plain container uses none of its image's volumes. */
  private DiskMounts layOutDisk(NodePlace place) {
    List<String> images =
        Stream.concat(Stream.of(Versions.INITIAL), spec().versions().stream())
            .filter(_ -> !runner.isPlain())
            .map(version -> Objects.requireNonNull(factories.get(version)).apply(place))
            .map(container -> container.getDockerImageName())
            .toList();
    var disk =
        new DiskMounts(
            network().fleet().of(place.name()).engine(),
            network().labels(),
            parts().data().folder(place.name()),
            runner.data(),
            images);
    parts().data().nest(place.name(), disk.dataFolder());
    return disk;
  }

  private void runAsProcess(CreateContainerCmd command) {
    command
        .withEntrypoint("")
        .withUser("0")
        .withWorkingDir(runner.data())
        .withStopSignal("SIGTERM");
  }

  /** Not every image of a server declares its signal. One that the user has set stays. */
  private static void stopWith(GenericContainer<?> container, String signal) {
    container.withCreateContainerCmdModifier(command ->
        command.withStopSignal(
            Objects.requireNonNullElse(command.getStopSignal(), "SIG" + signal)));
  }

  private static void addAgent(GenericContainer<?> container, Path folder) {
    SharedFolder.readOnly(folder, AGENT).into(container);
    container.addEnv(
        Agents.VARIABLE, Agents.options(AGENT, container.getEnvMap().get(Agents.VARIABLE)));
  }

  @Override
  protected void opened() {
    network().discovery().clusterIsReady();
  }

  @Override
  protected List<String> tmpfsMounts(Node node) {
    return container(node).tmpfsMounts();
  }

  private int mainPort() {
    return spec().number(LinkLayout.FIRST);
  }

  @Override
  protected PacketFilter filter(String node) {
    return sidecars.namespace(node);
  }

  @Override
  protected HostPort listen(String node, String port) {
    return new HostPort("0.0.0.0", spec().number(port));
  }

  @Override
  protected HostPort ownAddress(String node, String port) {
    return network().server(node).upstream(node, port);
  }

  /** Returns a tunnel to the node's host name, because its IP address may change at a restart. */
  @Override
  public HostPort address(String node, String port) {
    return network().server(node).access().tunnel(ownAddress(node, port));
  }

  /** Returns an address that leads to a node directly, or its client proxy if the node is down. */
  @Override
  protected HostPort probedAddress(Node node) {
    var server = network().server(node.name());
    return container(node)
        .address()
        .map(address -> server.access().node(new HostPort(address, mainPort())))
        .orElseGet(() -> server.probedLink(Network.CLIENTS, node.name()));
  }

  @Override
  public boolean listens(Node node) {
    var access = network().server(node.name()).access();
    boolean isListening =
        spec().ports().isEmpty()
            || container(node)
                .address()
                .filter(host -> access.isListening(new HostPort(host, mainPort())))
                .isPresent();
    if (!isListening) {
      Waiting.pause(POLL);
    } else if (container(node).takeRestart() && !sidecars.isForwarded(node.name())) {
      // A connection that was attempted while the node had no address is retried only after
      // seconds. Once the node is ready, this would also close connections that are in use.
      parts().wiring().mesh().drop(node.name());
    }
    return isListening;
  }

  @Override
  protected boolean isHealthy(Node node) {
    container(node).awaitRestart(startTimeout());
    runner.healthCheck().ifPresent(check -> check.require(node, container(node)));
    return true;
  }

  @Override
  protected String mainPortText(Node node) {
    return Integer.toString(mainPort());
  }

  @Override
  public void ready(Node node) {
    network().discovery().nodeIsReady();
    parts().agents().starting(node.name(), false);
    clocks.ifPresent(clock -> clock.started(node));
    container(node).ready();
  }

  @Override
  public void exited(Node node) {
    container(node).finishLog();
    disconnect(node);
  }

  private void disconnect(Node node) {
    refuseClients(node);
    parts().wiring().mesh().drop(node.name());
  }

  @Override
  protected Optional<Long> exitCode(Node node) {
    return container(node).exitCode();
  }

  @Override
  public boolean alive(Node node) {
    return !closed && container(node).running();
  }

  @Override
  public boolean isDead(Node node) {
    return !container(node).engine().isLost() && !alive(node);
  }

  @Override
  protected boolean isPaused(Node node) {
    return alive(node) && container(node).activePid().isEmpty();
  }

  @Override
  public List<Death> deaths(Node node) {
    var container = container(node);
    return container.engine().isLost() ? List.of() : container.unexpectedDeaths();
  }

  @Override
  protected Optional<JvmThreads> threads(String node) {
    return Optional.ofNullable(containers.get(node))
        .flatMap(container -> ContainerThreads.of(container, parts().logFile(node)));
  }

  @Override
  protected List<Redirection> redirections(Node node) {
    return ContainerRedirections.of(container(node));
  }

  @Override
  protected String logText(Node node) {
    return container(node).explanation();
  }

  @Override
  public List<String> log(Node node) {
    return container(node).lastLines();
  }

  @Override
  protected List<Runnable> prepareFreeze(List<Node> nodes) {
    return nodes.stream().<Runnable>map(node -> container(node)::freeze).toList();
  }

  @Override
  protected void kill(List<Node> nodes) {
    InParallel.run(
        "killing " + nodes,
        nodes,
        node -> {
          container(node).kill();
          disconnect(node);
        });
  }

  @Override
  protected Ending stop(Node node, Duration grace) {
    var ending = container(node).stop(grace);
    disconnect(node);
    return ending;
  }

  @Override
  protected void pause(Node node) {
    container(node).pause();
  }

  @Override
  protected void resume(Node node) {
    container(node).resume();
  }

  @Override
  protected Map<String, NodeSockets> sockets(LocalSockets local) {
    return ContainerSockets.of(Proc.LOCAL, containers);
  }

  /** Removes all containers of the cluster at once, which is faster than service by service. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    try {
      Optional.ofNullable(network).ifPresent(ContainerNetwork::close);
    } finally {
      sidecars.close();
      mappedPorts.restore();
      containers.values().forEach(NodeContainer::closeLog);
      closed = true;
      factories.keySet().stream()
          .map(this::source)
          .distinct()
          .forEach(ContainerRunner.Source::removed);
    }
  }
}
