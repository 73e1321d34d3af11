package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Pressure;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.links.LinkLayout;
import dev.ordeal.harness.cluster.links.LinkMesh;
import dev.ordeal.harness.cluster.links.TcpProbes;
import dev.ordeal.harness.internal.jvm.LocalJvms;
import dev.ordeal.harness.internal.nodes.BypassDetector;
import dev.ordeal.harness.internal.nodes.DataFolders;
import dev.ordeal.harness.internal.nodes.DirectConnections;
import dev.ordeal.harness.internal.nodes.NodeSettings.Option;
import dev.ordeal.harness.internal.nodes.ProxiedNode;
import dev.ordeal.harness.internal.nodes.RealCluster;
import dev.ordeal.harness.internal.packets.PacketLinks;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import dev.ordeal.harness.internal.reaper.OrphanSweep;
import dev.ordeal.toxiproxy.ToxiproxyServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.jspecify.annotations.Nullable;

/** A cluster of child processes and the proxies between them. */
final class ProcessCluster extends RealCluster {
  static final String BACKEND = "processes";

  private final BypassDetector bypass = new BypassDetector(this::directConnections);
  private final ProcessSettings settings;
  private final Homes homes;
  private final TempFolders temporary = new TempFolders();
  private final Map<String, NodeProcess> processes = new LinkedHashMap<>();
  private final Thread atExit = new Thread(this::close, "ordeal-close-processes");
  private @Nullable ToxiproxyServer server;
  private volatile @Nullable LinkMesh mesh;
  private Optional<ProcessClocks> clocks = Optional.empty();
  private Optional<PacketLinks> packets = Optional.empty();
  private volatile boolean closing;

  ProcessCluster(ProcessSettings settings, Site site) {
    super(BACKEND, site, settings.nodes());
    this.settings = settings;
    this.homes = new Homes(settings.ports());
    capabilities()
        .with(Network.class, () -> packets.<Network>map(PacketLinks::network).orElseGet(this::mesh))
        .withSingle(Probes.class, () -> Optional.of(probes()))
        .withAny(
            Traffic.class,
            () ->
                packets
                    .map(PacketLinks::traffic)
                    .or(() -> mesh().traffic(Set::of).map(bypass::addTo)))
        .with(Pressure.class, () -> new ProcessPressure(this::process))
        .withAny(Clocks.class, () -> clocks)
        .with(Jvms.class, () -> new LocalJvms(node -> process(node).pids()))
        .with(
            Storage.class,
            () -> new DataFolders(node -> Path.of(place(node.name()).data()), this::alive));
  }

  /** Starts the proxies and nodes. After a failure, {@link #close} cleans up what was started. */
  void open() {
    Runtime.getRuntime().addShutdownHook(atExit);
    OrphanSweep.sweepOnce();
    AbandonedData.entrust(site().data());
    if (settings.nodes().has(Option.CLOCKS)) {
      clocks =
          Optional.of(
              new ProcessClocks(
                  scratch("clocks"),
                  names(),
                  this::process,
                  node -> home(node.name()),
                  settings.nodes().probe()));
    }
    if (settings.nodes().has(Option.PACKETS)) {
      homes.spreadOver(names());
    }
    names().forEach(homes::give);
    synchronized (this) {
      if (settings.nodes().has(Option.DISKS)) {
        openDisks();
      }
      server = startServer();
      mesh = LinkMesh.open(new HostPort("127.0.0.1", server.port()), names(), homes);
      packets = homes.network().map(this::packetLinks);
    }
    for (String name : names()) {
      processes.put(name, new NodeProcess(logFile(name)));
      add(
          ProxiedNode.of(
              name, homes.ports(), port -> mesh().listening(LinkMesh.CLIENTS, name, port)));
    }
    nodes().forEach(this::spawn);
    supervise(new ProcessLauncher(this, homes, clocks));
  }

  private PacketLinks packetLinks(NodeNetwork own) {
    return new PacketLinks(own.namespaces(), Homes.FIRST_PORT, mesh(), mesh().traffic(Set::of));
  }

  @Override
  public Optional<String> broken() {
    return packets
        .flatMap(PacketLinks::broken)
        .or(() -> homes.network().flatMap(NodeNetwork::broken));
  }

  private ToxiproxyServer startServer() {
    try {
      return ToxiproxyServer.builder().seed(site().seed()).start();
    } catch (IOException failure) {
      throw new SetupFailure("cannot start the proxy server: " + failure.getMessage(), failure);
    }
  }

  private HostPort home(String name) {
    return homes.of(name);
  }

  LinkMesh mesh() {
    var opened = mesh;
    if (opened == null) {
      throw new IllegalStateException("the cluster is not open yet");
    }
    return opened;
  }

  NodeProcess process(Node node) {
    var process = processes.get(node.name());
    if (process == null) {
      throw new IllegalArgumentException(
          node.name() + " is not a node of this cluster, whose nodes are " + names());
    }
    return process;
  }

  synchronized void spawn(Node node) {
    if (closing) {
      throw new IllegalStateException("the cluster is closed");
    }
    var place = place(node.name());
    writeFiles(place);
    clocks.ifPresent(clock -> clock.starting(node.name()));
    List<String> command = settings.command().apply(place);
    var environment = new HashMap<>(environment(place));
    temporary.addTo(environment, node.name(), command);
    process(node).spawn(place, inNetwork(place, command), environment);
  }

  private void writeFiles(NodePlace place) {
    settings.files().apply(place).forEach((name, text) -> write(place, name, text));
  }

  private static void write(NodePlace place, String name, String text) {
    try {
      Files.writeString(Path.of(place.data(), name), text);
    } catch (IOException failure) {
      throw new SetupFailure(place.name() + ": cannot write the file " + name, failure);
    }
  }

  private List<String> inNetwork(NodePlace place, List<String> program) {
    var command = new ArrayList<String>();
    homes.network().ifPresent(own -> command.addAll(own.enter(place.name())));
    command.addAll(temporary.command(place.name(), program));
    return command;
  }

  private Map<String, String> environment(NodePlace place) {
    var users = Map.<String, String>copyOf(settings.environment().apply(place));
    return clocks.map(clock -> clock.environment(place.name(), users)).orElse(users);
  }

  private NodePlace place(String name) {
    var data = site().data().resolve(name).toAbsolutePath();
    try {
      Files.createDirectories(data);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot create the data folder of " + name, failure);
    }
    var more = new TreeMap<String, NodePlace.Port>();
    settings
        .ports()
        .forEach(
            port ->
                more.put(port, new NodePlace.Port(homes.upstream(name, port), peers(name, port))));
    return new NodePlace(name, home(name), peers(name, LinkLayout.FIRST), data.toString(), more);
  }

  private SortedMap<String, HostPort> peers(String name, String port) {
    return others(
        name,
        packets.isPresent()
            ? peer -> homes.upstream(peer, port)
            : peer -> mesh().listening(name, peer, port));
  }

  @Override
  public Optional<String> objection(Deed deed) {
    return PosixSignals.objection(deed, Platform.current());
  }

  /** Kills a node. Clients are refused as soon as the signal is sent, before the process exits. */
  @Override
  public void kill(Node node) {
    killTogether(List.of(node));
  }

  @Override
  public void killTogether(Collection<Node> together) {
    together.forEach(this::ending);
    together.forEach(node -> process(node).surveySharedMemory());
    together.forEach(node -> process(node).signalKill());
    for (Node node : together) {
      mesh().serveClients(node.name(), false);
      process(node).kill();
      homes.refresh(node.name());
    }
  }

  @Override
  public Ending stop(Node node) {
    ending(node);
    process(node).surveySharedMemory();
    var ending = process(node).stop(node.name(), PATIENCE);
    mesh().serveClients(node.name(), false);
    homes.refresh(node.name());
    return ending;
  }

  @Override
  public void pause(Node node) {
    process(node).pause(node.name());
  }

  @Override
  public void resume(Node node) {
    process(node).resume(node.name());
  }

  @Override
  public boolean alive(Node node) {
    return process(node).alive();
  }

  @Override
  public List<String> unasked() {
    var deaths = new ArrayList<String>();
    processes.forEach(
        (name, process) -> process.unaskedDeaths(name).forEach(one -> deaths.add(one.text())));
    deaths.replaceAll(death -> death + hint(death));
    return List.copyOf(deaths);
  }

  private DirectConnections directConnections() {
    var pids = new TreeMap<String, List<Long>>();
    processes.forEach((name, process) -> pids.put(name, process.pids()));
    return DirectConnections.between(Proc.LOCAL, pids);
  }

  private Probes probes() {
    var byProxy =
        new TcpProbes(
            settings.nodes().probe(),
            link -> Optional.of(mesh().listening(link.from(), link.to())),
            node -> home(node.name()),
            mesh()::probesComeFrom);
    return packets.map(links -> links.probes(settings.nodes().probe(), byProxy)).orElse(byProxy);
  }

  @Override
  public void close() {
    closing = true;
    stopSupervising();
    synchronized (this) {
      try {
        killAll();
      } finally {
        processes.values().forEach(NodeProcess::removeSharedMemory);
        temporary.delete();
        closeLinks();
        clocks.ifPresent(ProcessClocks::close);
        forgetHook();
        closeData();
      }
    }
  }

  /** Signals all processes before waiting for any, so that they exit in parallel. */
  private void killAll() {
    processes.values().forEach(NodeProcess::surveySharedMemory);
    processes.values().forEach(NodeProcess::signalKill);
    RuntimeException first = null;
    for (var process : processes.values()) {
      try {
        process.kill();
      } catch (RuntimeException failure) {
        first = first == null ? failure : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }

  private void closeLinks() {
    if (mesh != null) {
      mesh.close();
    }
    if (server != null) {
      server.close();
    }
    homes.close();
  }

  private void forgetHook() {
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException inIt) {
      // The JVM is shutting down, and this code is running in the hook.
    }
  }
}
