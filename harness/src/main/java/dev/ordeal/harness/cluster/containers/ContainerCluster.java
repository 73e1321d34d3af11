package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Pressure;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.links.LinkLayout;
import dev.ordeal.harness.cluster.links.LinkMeshes;
import dev.ordeal.harness.cluster.links.TcpProbes;
import dev.ordeal.harness.internal.AccessMode;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.jvm.LocalJvms;
import dev.ordeal.harness.internal.nodes.BypassDetector;
import dev.ordeal.harness.internal.nodes.DataFolders;
import dev.ordeal.harness.internal.nodes.NodeSettings.Option;
import dev.ordeal.harness.internal.nodes.ProxiedNode;
import dev.ordeal.harness.internal.nodes.RealCluster;
import dev.ordeal.harness.internal.packets.PacketLinks;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/** A cluster of containers, with their shared network and the proxies between them. */
final class ContainerCluster extends RealCluster {
  static final String BACKEND = "containers";

  private final Fleet fleet;
  private final ContainerSettings settings;
  private final String id = UUID.randomUUID().toString();
  private final Map<String, NodeContainer> containers = new LinkedHashMap<>();
  private @Nullable ClusterLinks links;
  private final Sidecars sidecars = new Sidecars();
  private final BypassDetector bypass =
      new BypassDetector(() -> ContainerSockets.between(Proc.LOCAL, containers));
  private volatile Optional<PacketLinks> packets = Optional.empty();
  private Optional<ContainerClocks> clocks = Optional.empty();

  private volatile boolean closed;

  ContainerCluster(ContainerSettings settings, Site site) {
    super(BACKEND, site, settings.nodes());
    this.fleet = settings.fleet(names());
    this.settings = settings;
    capabilities()
        .with(Network.class, () -> packets.map(PacketLinks::network).orElseGet(this::mesh))
        .withSingle(Probes.class, () -> Optional.of(probes()))
        .withAny(Traffic.class, this::traffic)
        .with(Pressure.class, () -> new ContainerPressure(this::process))
        .withAny(Machines.class, fleet::machines)
        .with(AccessMode.class, () -> links().mode())
        .withAny(Clocks.class, () -> clocks)
        .with(Jvms.class, () -> new LocalJvms(node -> process(node).localPids()))
        .with(Storage.class, this::storage);
  }

  private Storage storage() {
    return settings.nodes().has(Option.DISKS)
        ? new DataFolders(node -> site().data().resolve(node.name()), this::alive)
        : new ContainerStorage(this::process, settings.program().data());
  }

  /** Starts the proxies and nodes. After a failure, {@link #close} cleans up what was started. */
  void open() {
    Leftovers.sweep(fleet.engines());
    AbandonedData.entrust(site().data());
    if (settings.nodes().has(Option.CLOCKS)) {
      clocks =
          Optional.of(
              new ContainerClocks(
                  scratch("clocks"), names(), this::process, this::home, settings.nodes().probe()));
    }
    Leftovers.entrust(id, fleet.access());
    var make = settings.containers().on(fleet.first());
    if (settings.nodes().has(Option.DISKS)) {
      openDisks();
    }
    try (var network = newNetwork()) {
      var opened =
          ClusterLinks.open(
              fleet,
              names(),
              settings,
              site().seed(),
              network.getId(),
              (container, alias) -> adopt(container, alias, network));
      synchronized (this) {
        links = opened;
      }
      if (settings.nodes().has(Option.PACKETS)) {
        sidecars.prepare(fleet, names());
      }
      for (String name : names()) {
        var server = opened.of(name);
        Supplier<GenericContainer<?>> container = () -> container(make, name, network);
        containers.put(
            name, new NodeContainer(fleet.of(name).engine(), name, container, log(name)));
        add(ProxiedNode.of(name, server.ports(), port -> server.clients(name, port)));
      }
      var launcher = new ContainerLauncher(this, settings.program().port(), clocks);
      InParallel.run("starting " + names(), nodes(), launcher::spawn);
      supervise(launcher);
      if (settings.nodes().has(Option.PACKETS)) {
        int port = settings.program().port();
        var ofClients = mesh().traffic(Set::of);
        packets = Optional.of(new PacketLinks(sidecars.namespaces(), port, mesh(), ofClients));
      }
    }
  }

  /** Creates the network. Only this cluster's {@link #close} removes it from the engine. */
  private SharedNetwork newNetwork() {
    return SharedNetwork.create(
        fleet.first(), "ordeal-" + id, Labels.ofCluster(id), fleet.isSwarm());
  }

  private ContainerLog log(String name) {
    return new ContainerLog(logFile(name));
  }

  private GenericContainer<?> container(
      Function<NodePlace, ? extends GenericContainer<?>> make, String name, SharedNetwork network) {
    var place = place(name);
    var container = make.apply(place);
    var command = settings.program().command().apply(place);
    if (!command.isEmpty()) {
      container.setCommand(command.toArray(String[]::new));
    }
    settings.program().environment().apply(place).forEach(container::addEnv);
    settings
        .program()
        .files()
        .forEach(
            (path, text) -> container.withCopyToContainer(Transferable.of(place.fill(text)), path));
    clocks.ifPresent(clock -> clock.mountInto(container, name));
    adopt(container, name, network);
    sidecars.host(name, container);
    fleet.provide(container, fleet.of(name));
    if (settings.nodes().has(Option.DISKS)) {
      var folder = site().data().resolve(name);
      SharedFolder.writable(folder, settings.program().data()).into(container);
    }
    return container;
  }

  private void adopt(GenericContainer<?> container, String name, SharedNetwork network) {
    var labels = new HashMap<>(Labels.ofCluster(id));
    labels.put(Labels.NODE, name);
    container.withNetwork(network);
    container.withNetworkAliases(name);
    container.withLabels(labels);
    container.withCreateContainerCmdModifier(command -> command.withHostName(name));
  }

  private NodePlace place(String name) {
    var program = settings.program();
    var more = new TreeMap<String, NodePlace.Port>();
    program
        .more()
        .forEach(
            (port, number) -> more.put(port, new NodePlace.Port(at(number), peers(name, port))));
    return new NodePlace(
        name, at(program.port()), peers(name, LinkLayout.FIRST), program.data(), more);
  }

  private static HostPort at(int port) {
    return new HostPort("0.0.0.0", port);
  }

  private SortedMap<String, HostPort> peers(String name, String port) {
    return others(
        name,
        settings.nodes().has(Option.PACKETS)
            ? peer -> links().of(peer).upstream(peer, port)
            : peer -> links().of(name).link(name, peer, port));
  }

  synchronized ClusterLinks links() {
    if (links == null) {
      throw new IllegalStateException("the cluster is closed");
    }
    return links;
  }

  LinkMeshes mesh() {
    return links().mesh();
  }

  NodeContainer process(Node node) {
    var container = containers.get(node.name());
    if (container == null) {
      throw new IllegalArgumentException(
          node.name() + " is not a node of this cluster, whose nodes are " + names());
    }
    return container;
  }

  @Override
  public void kill(Node node) {
    ending(node);
    process(node).kill();
    disconnect(node);
  }

  void disconnect(Node node) {
    mesh().serveClients(node.name(), false);
    mesh().drop(node.name());
  }

  @Override
  public void killTogether(Collection<Node> together) {
    InParallel.run("killing " + together, List.copyOf(together), this::kill);
  }

  @Override
  public Ending stop(Node node) {
    ending(node);
    var ending = process(node).stop(PATIENCE);
    disconnect(node);
    return ending;
  }

  @Override
  public void pause(Node node) {
    process(node).pause();
  }

  @Override
  public void resume(Node node) {
    process(node).resume();
  }

  @Override
  public boolean alive(Node node) {
    return !closed && process(node).running();
  }

  @Override
  public List<String> unasked() {
    var deaths = new ArrayList<String>();
    containers.values().stream()
        .filter(container -> !container.engine().isLost())
        .forEach(container -> container.unaskedDeaths().forEach(one -> deaths.add(one.text())));
    deaths.replaceAll(death -> death + hint(death));
    return List.copyOf(deaths);
  }

  @Override
  public Optional<String> broken() {
    return links()
        .ended()
        .map(
            how ->
                "the proxy container "
                    + how
                    + " during the run, although Ordeal did not stop it. Check whether the"
                    + " container engine was stopped, and run the trial again")
        .or(() -> packets.flatMap(PacketLinks::broken));
  }

  private Optional<Traffic> traffic() {
    return packets.map(PacketLinks::traffic).or(() -> mesh().traffic(Set::of).map(bypass::addTo));
  }

  private Probes probes() {
    var question = settings.nodes().probe();
    var direct =
        new TcpProbes(
            question,
            link -> Optional.of(links().probedLink(link.from(), link.to())),
            this::home,
            links()::probesComeFrom);
    return packets.map(own -> own.probes(question, direct)).orElse(direct);
  }

  /** Returns an address that leads to a node directly, or its client proxy if the node is down. */
  private HostPort home(Node node) {
    var server = links().of(node.name());
    return address(node.name())
        .map(address -> server.access().node(new HostPort(address, settings.program().port())))
        .orElseGet(() -> server.probedLink(Network.CLIENTS, node.name()));
  }

  private Optional<String> address(String name) {
    return Optional.ofNullable(containers.get(name)).flatMap(NodeContainer::address);
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    stopSupervising();
    synchronized (this) {
      if (links != null) {
        links.close();
      }
      links = null;
    }
    try {
      Leftovers.remove(fleet.engines(), id);
    } finally {
      sidecars.close();
      containers.values().forEach(NodeContainer::closeLog);
      closed = true;
      fleet.close();
      closeData();
    }
  }
}
