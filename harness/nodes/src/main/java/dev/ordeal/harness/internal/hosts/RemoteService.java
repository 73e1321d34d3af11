package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Processes.Ending;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.internal.Steps;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.nodes.Redirection;
import dev.ordeal.harness.internal.nodes.TempFolder;
import dev.ordeal.harness.internal.nodes.Terminal;
import dev.ordeal.harness.internal.packets.PacketFilter;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.GivenFiles;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.StartingHost;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.internal.sockets.NodeSockets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs the nodes of one service as processes on hosts. */
final class RemoteService extends StartingHost {
  private static final HostPort NOWHERE = new HostPort(LoopbackPorts.HOST, 0);

  private final HostSettings settings;
  private final Map<String, RemoteNode> nodes = new ConcurrentHashMap<>();
  private final Map<String, Route> routes = new ConcurrentHashMap<>();
  private final RemoteData data;
  private volatile Optional<HostGroup> group = Optional.empty();
  private volatile boolean isClosed;

  /**
   * A node on its host.
   *
   * @param own the addresses on which it listens, by the port's name
   */
  private record RemoteNode(
      Host host,
      RemoteProcess process,
      HostFilter filter,
      GivenFiles files,
      Map<String, HostPort> own) {}

  /** How this JVM reaches the ports of a node. */
  private enum Route {
    /** Directly, unless the node turns out to listen where this JVM is rejected. */
    UNTRIED,
    DIRECT,
    TUNNEL
  }

  RemoteService(ServiceSpec spec, ClusterParts parts, HostSettings settings) {
    super(spec, parts);
    this.settings = settings;
    this.data =
        new RemoteData(
            node -> node(node).host.connection(),
            this::alive,
            node -> node(node.name()).files.reset(),
            (node, file) -> parts.data().isGiven(node, file));
    capabilities()
        .withAny(Machines.class, () -> group)
        .with(Storage.class, () -> data)
        .with(DataFiles.class, () -> data);
  }

  /** The first service opens the hosts of all, because it is also the last to be closed. */
  private boolean isFirst() {
    return parts().hosts().get(0).equals(this);
  }

  @Override
  protected void prepare() {
    if (isFirst()) {
      group = Optional.of(new HostGroup(settings, parts().topology()));
      group.orElseThrow().open();
    } else {
      group = ((RemoteService) parts().hosts().get(0)).group;
    }
    InParallel.run("connecting", spec().nodeNames(), name -> open(name, group.orElseThrow()));
  }

  private void open(String name, HostGroup hosts) {
    Host host = hosts.of(name);
    var own = hosts.addresses(name);
    if (!host.mayBeDirect()) {
      host.tunnel().open(parts().ports()::take);
    }
    routes.put(name, host.mayBeDirect() ? Route.UNTRIED : Route.TUNNEL);
    var process = new RemoteProcess(name, host.connection(), parts().logFile(name));
    process.output().open(isLogSearched(name));
    var files =
        new GivenFiles(
            (file, text, isDurable) -> data.write(name, file, host.programs().translate(text)));
    // The archive omits the given files by their paths in this folder.
    parts().data().folder(name);
    nodes.put(name, new RemoteNode(host, process, hosts.newFilter(name), files, own));
  }

  private RemoteNode node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  private RemoteProcess process(Node node) {
    return ofNode(nodes, node).process;
  }

  @Override
  public HostPort address(String node, String port) {
    return Optional.ofNullable(node(node).own.get(port))
        .map(own -> mayBeRelayed(node) ? node(node).host.tunnel().entrance(own) : own)
        .orElse(NOWHERE);
  }

  @Override
  protected HostPort listen(String node, String port) {
    return node(node).own.getOrDefault(port, new HostPort(node(node).host.address(), 0));
  }

  @Override
  protected HostPort ownAddress(String node, String port) {
    return listen(node, port);
  }

  @Override
  protected String mainPortText(Node node) {
    return listen(node.name(), LinkLayout.FIRST)
        + (node(node.name()).host.tunnel().isOpen()
            ? ", to which sshd must forward connections,"
            : "");
  }

  @Override
  protected boolean mayBeRelayed(String node) {
    return routes.get(node) == Route.TUNNEL;
  }

  @Override
  protected PacketFilter filter(String node) {
    return node(node).filter;
  }

  private NodePlace place(String node) {
    return place(node, RemoteData.home(node(node).host.connection(), node) + "/data");
  }

  /** Uploads the programs of all versions first, so that the nodes start together. */
  @Override
  protected void spawn(List<Node> all) {
    InParallel.run(
        "uploading",
        all,
        node -> versions().forEach(version -> command(version, place(node.name()))));
    InParallel.run("launching", all, this::spawn);
  }

  private List<String> command(ServiceSpec version, NodePlace place) {
    return node(place.name()).host.programs().translate(version.command().apply(place));
  }

  @Override
  protected void spawn(Node node) {
    if (isClosed) {
      throw new IllegalStateException("the cluster is closed");
    }
    String name = node.name();
    var own = node(name);
    var place = place(name);
    writeFiles(place, own.files);
    var command = command(program(name), place);
    var environment = new HashMap<String, String>(program(name).environment().apply(place));
    environment.replaceAll((variable, value) -> own.host.programs().translate(value));
    var temporary = new TempFolder(RemoteData.home(own.host.connection(), name) + "/tmp", Map.of());
    temporary.addTo(environment, command);
    own.host.programs().requireUploadsFirst(command.stream().findFirst().orElse(""), environment);
    if (Terminal.isNeededBy(command)) {
      if (isLogSearched(name)) {
        startsOnTerminal(name, environment);
      }
      if (!own.process.output().hasTerminal()) {
        startsWithoutTerminal(name, "the program script is missing or fails on " + own.host.name());
      }
    }
    own.process.spawn(place.listen(), temporary.command(command), environment);
  }

  @Override
  public boolean listens(Node node) {
    node(node.name()).host.connection().requireNotLost();
    String name = node.name();
    if (spec().ports().isEmpty()) {
      return true;
    } else if (routes.get(name) == Route.UNTRIED) {
      return findRoute(name);
    }
    return mayBeRelayed(name)
        ? Listening.behind(probedAddress(node))
        : Listening.at(probedAddress(node));
  }

  /**
   * Returns whether a node listens, and if so decides its route. Until then, a firewall that
   * rejects connections looks the same as a closed port.
   */
  private boolean findRoute(String name) {
    var node = node(name);
    HostPort main = listen(name, LinkLayout.FIRST);
    if (node.host.connection().shell().run("is_listening " + main.port()).code() != 0) {
      return false;
    } else if (Listening.at(main)) {
      routes.put(name, Route.DIRECT);
      return true;
    }
    node.host.tunnel().open(parts().ports()::take);
    if (!Listening.behind(node.host.tunnel().entrance(main))) {
      return false;
    }
    routes.put(name, Route.TUNNEL);
    spec().ports().forEach(port -> parts().wiring().moved(name, port, address(name, port)));
    return true;
  }

  @Override
  public void ready(Node node) {
    process(node).ready();
    node(node.name()).filter.nodeIsReady();
  }

  @Override
  public void exited(Node node) {
    refuseClients(node);
  }

  /** Closed connections block a port for a server that does not set {@code SO_REUSEADDR}. */
  @Override
  public boolean isHeldUp(Node node) {
    var own = node(node.name());
    String ports =
        own.own.values().stream().map(at -> " " + at.port()).collect(Collectors.joining());
    return own.process.reportsTakenPort()
        && own.host.connection().shell().run("is_bound" + ports).code() == 0;
  }

  @Override
  public Optional<String> harnessTrouble(Node node) {
    var host = node(node.name()).host;
    if (!host.connection().responds()) {
      return Optional.of("its host " + host.name() + " was lost");
    } else if (!alive(node) && isHeldUp(node)) {
      return Optional.of("one of its ports is in use");
    }
    return super.harnessTrouble(node)
        .map(why -> why + " on " + host.name() + "; see SshHosts.upload and SshHosts.install");
  }

  /**
   * A run with the wrong program proves nothing, and one with unknown ports is unsafe. Called after
   * the first start and the final heal.
   */
  @Override
  protected Optional<String> broken() {
    return spec().nodeNames().stream()
        .filter(name -> nodes.containsKey(name) && node(name).process.alive())
        .flatMap(name ->
            node(name).host.programs().shadowing(name).or(node(name).filter::hiddenPorts).stream())
        .findFirst();
  }

  @Override
  protected Optional<Long> exitCode(Node node) {
    return process(node).exitCode();
  }

  @Override
  public List<Death> deaths(Node node) {
    return process(node).unexpectedDeaths();
  }

  @Override
  protected List<Redirection> redirections(Node node) {
    return process(node).redirections();
  }

  @Override
  protected String logText(Node node) {
    return process(node).explanation();
  }

  @Override
  public List<String> log(Node node) {
    return process(node).lastLines();
  }

  @Override
  protected void flushLog(Node node) {
    process(node).output().flush();
  }

  @Override
  protected List<Runnable> prepareFreeze(List<Node> all) {
    var signals = new CopyOnWriteArrayList<Runnable>();
    InParallel.run("listing", all, node -> signals.add(process(node).prepareFreeze()));
    return signals;
  }

  @Override
  protected void kill(List<Node> all) {
    InParallel.run(
        "killing",
        all,
        node -> {
          process(node).kill();
          refuseClients(node);
        });
  }

  @Override
  protected Ending stop(Node node, Duration grace) {
    var ending = process(node).stop(grace);
    refuseClients(node);
    return ending;
  }

  @Override
  protected void pause(Node node) {
    process(node).pause();
  }

  @Override
  protected void resume(Node node) {
    process(node).resume();
  }

  @Override
  protected boolean isPaused(Node node) {
    return process(node).paused();
  }

  @Override
  public boolean alive(Node node) {
    return process(node).alive();
  }

  @Override
  protected Map<String, NodeSockets> sockets(LocalSockets local) {
    var hidden = NodeSockets.unread(NodeSockets.View.HIDDEN);
    return spec().nodeNames().stream()
        .collect(Collectors.toMap(node -> node, node -> hidden.at(addresses(node))));
  }

  @Override
  protected Path localData(String node) throws IOException {
    Path folder = parts().data().folder(node);
    Download.data(node(node).host.connection(), node, folder);
    return folder;
  }

  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    Steps.runAll(
        List.of(
            () -> onEachNode(process -> process.prepareFreeze().run()),
            () -> onEachNode(RemoteProcess::kill),
            () -> onEachNode(process -> process.output().flush()),
            () -> nodes.keySet().forEach(this::keepData),
            () -> group.filter(any -> isFirst()).ifPresent(HostGroup::close)));
  }

  private void keepData(String node) {
    parts().data().kept().keepEarly(node, () -> localData(node));
  }

  /** A lost host cleans up by itself. */
  private void onEachNode(Consumer<RemoteProcess> step) {
    InParallel.run(
        "closing",
        nodes.values(),
        node -> {
          try {
            step.accept(node.process);
          } catch (IllegalStateException failure) {
            if (node.host.connection().responds()) {
              throw failure;
            }
          }
        });
  }
}
