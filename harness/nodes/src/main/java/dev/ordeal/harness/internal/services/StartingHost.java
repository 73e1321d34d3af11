package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.Versions;
import dev.ordeal.harness.internal.clock.Faketime;
import dev.ordeal.harness.internal.disks.FuseDisks;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.nodes.PrintedLine;
import dev.ordeal.harness.internal.nodes.ReadyQuestion;
import dev.ordeal.harness.internal.nodes.Redirection;
import dev.ordeal.harness.internal.nodes.Terminal;
import dev.ordeal.harness.internal.packets.PacketFilter;
import dev.ordeal.harness.internal.packets.PacketLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host that starts its nodes itself, and so sees their exits and their logs. */
public abstract class StartingHost extends ServiceHost {
  /** The exit codes by which a shell or an engine reports that it cannot run a program. */
  private static final Set<Long> NOT_EXECUTABLE = Set.of(126L, 127L);

  private static final String FAKETIME_DEADLOCK =
      "; try it without withClocks(): libfaketime can deadlock a program with a built-in memory"
          + " allocator, such as mongod, before it prints anything";

  private final Optional<SelfDeclaredLeader> declared;
  private final Map<String, String> versions = new ConcurrentHashMap<>();
  private final Map<String, NodePlace> places = new ConcurrentHashMap<>();
  private final Map<String, String> withoutTerminal = new ConcurrentHashMap<>();
  private final Map<String, Redirection> redirected = new ConcurrentHashMap<>();
  private final Set<String> onTerminal = ConcurrentHashMap.newKeySet();

  protected StartingHost(ServiceSpec spec, ClusterParts parts) {
    super(spec, parts);
    this.declared = spec.nodes().leaderLine().map(SelfDeclaredLeader::new);
  }

  /** Launches the node's process or container. */
  protected abstract void spawn(Node node);

  /** Launches several nodes. */
  protected void spawn(List<Node> nodes) {
    nodes.forEach(this::spawn);
  }

  /** Returns the exit code of a node that has ended. */
  protected abstract Optional<Long> exitCode(Node node);

  protected abstract boolean isPaused(Node node);

  /** Returns the end of the node's log as text, for a failure. */
  protected abstract String logText(Node node);

  /** Returns the address on which a node must listen for a port. */
  protected abstract HostPort listen(String node, String port);

  /** Returns the address of a node's port for peers that use no proxies. */
  protected abstract HostPort ownAddress(String node, String port);

  /** Returns the packet filter of a node whose peers connect to it directly. */
  protected abstract PacketFilter filter(String node);

  @Override
  protected final Map<String, PacketLinks.End> packetEnds() {
    return spec().nodeNames().stream()
        .filter(any -> has(NodeSettings.Option.PACKETS))
        .collect(Collectors.toMap(node -> node, this::packetEnd));
  }

  private PacketLinks.End packetEnd(String node) {
    var port = spec().ports().stream().findFirst().map(main -> ownAddress(node, main).port());
    return new PacketLinks.End(filter(node), port, spec().nodes().probe());
  }

  /** Returns the version that a node runs, or will run at its next start. */
  protected final String version(String node) {
    return versions.getOrDefault(node, Versions.INITIAL);
  }

  /** Returns the service with the command, environment and files of a node's version. */
  protected final ServiceSpec program(String node) {
    return spec().inVersion(version(node));
  }

  /** Returns the service in each of its versions. */
  protected final Stream<ServiceSpec> versions() {
    return Stream.concat(Stream.of(spec()), spec().versions().stream().map(spec()::inVersion));
  }

  /** Only {@code ProcessBackend.files} guarantees to write its files before each start. */
  protected final void writeFiles(NodePlace place, GivenFiles given) {
    var files = new LinkedHashMap<String, String>(program(place.name()).files().apply(place));
    var initial = spec().initialFiles(place);
    parts().data().withhold(place, files);
    parts().data().withhold(place, initial);
    if (spec().isNamed()) {
      files.forEach(given::update);
      initial.forEach(given::writeOnce);
    } else {
      files.keySet().removeAll(initial.keySet());
      files.forEach(given::overwrite);
      initial.forEach(given::update);
    }
  }

  final void use(Node node, String version) {
    if (!version.equals(version(node.name()))) {
      versions.put(node.name(), version);
      versionChanged(node);
    }
  }

  /** Prepares a node that is down for a start in its new version. */
  protected void versionChanged(Node node) {}

  protected final boolean has(NodeSettings.Option option) {
    return spec().nodes().has(option);
  }

  /** Returns whether a node's log is searched for forbidden lines; see {@link Terminal}. */
  protected final boolean isLogSearched(String node) {
    return parts().isLogSearched(node);
  }

  /** Records that a node is to print to a {@link Terminal}, and adds its default variables. */
  protected final void startsOnTerminal(String node, Map<String, String> environment) {
    onTerminal.add(node);
    Terminal.ENVIRONMENT.forEach(environment::putIfAbsent);
  }

  /**
   * Records that a node that needs a {@link Terminal} has none.
   *
   * @param obstacle the reason, if its log is searched
   */
  protected final void startsWithoutTerminal(String node, String obstacle) {
    withoutTerminal.put(
        node, isLogSearched(node) ? obstacle : "its cluster was opened without forbidLogLine");
  }

  /** Measures which processes of a node, whose log is searched, do not print straight to it. */
  protected abstract List<Redirection> redirections(Node node);

  /** Runs whenever a node becomes ready, because a kill may follow, and when the search ends. */
  private void observeOutput(Node node) {
    String name = node.name();
    if (isLogSearched(name)
        && !withoutTerminal.containsKey(name)
        && !redirected.containsKey(name)) {
      Redirection.lasting(() -> measuredRedirections(node))
          .ifPresent(found -> redirected.put(name, found));
    }
  }

  private List<Redirection> measuredRedirections(Node node) {
    try {
      return alive(node) ? redirections(node) : List.of();
    } catch (IllegalStateException unreachable) {
      return Redirection.UNKNOWN;
    }
  }

  @Override
  final Optional<String> logDoubt(Node node, boolean hasColours) {
    String obstacle = withoutTerminal.get(node.name());
    if (obstacle != null) {
      return Optional.of(
          "many programs buffer their output unless it is a terminal, and it had none, because "
              + obstacle
              + ". If it flushes each line, waive this finding");
    }
    observeOutput(node);
    Redirection redirection = redirected.get(node.name());
    if (redirection != null) {
      return Optional.of(
          redirection.description()
              + ", so its lines may be buffered or missing. Let it print directly to the console,"
              + " or waive this finding if all lines that matter arrive at once");
    }
    return hasColours && onTerminal.contains(node.name())
        ? Optional.of(
            "it printed colours to its terminal despite NO_COLOR, and such a logger may also change"
                + " its format there. Turn its colours off, or waive this finding if the pattern"
                + " fits this log")
        : Optional.empty();
  }

  /** Creates the folder for this service's clock files. */
  protected final Path clockFolder() {
    return parts().data().scratch(spec().isNamed() ? "clocks-" + spec().name() : "clocks");
  }

  /**
   * Returns the addresses that a node needs, and its data folder as the node sees it. Its agent
   * gets them too.
   */
  protected final NodePlace place(String node, String data) {
    var named = new TreeMap<String, NodePlace.Port>();
    spec().ports().stream()
        .skip(1)
        .forEach(
            port -> named.put(port, new NodePlace.Port(listen(node, port), peers(node, port))));
    var first = LinkLayout.FIRST;
    var endpoints = endpoints(to -> true, (to, port) -> route(node, to, port));
    var advertised = endpoints(ServiceSpec::isStarted, this::advertised);
    var trust = parts().trust().paths(spec().kind());
    var place =
        new NodePlace(
            node,
            listen(node, first),
            peers(node, first),
            data,
            named,
            endpoints,
            advertised,
            trust);
    var routes = new AgentPeers(parts().topology(), parts().wiring()).routes(place);
    parts().agents().place(node, data, routes);
    places.put(node, place);
    return place;
  }

  @Override
  final Optional<NodePlace> lastPlace(String node) {
    return Optional.ofNullable(places.get(node));
  }

  @Override
  protected final boolean canRespond(Node node) {
    return alive(node) && !isPaused(node);
  }

  /** A process with its own IP address cannot reach this machine's loopback addresses. */
  private HostPort advertised(String node, String port) {
    return has(NodeSettings.Option.PACKETS) && spec().kind() != Runner.Kind.CONTAINERS
        ? ((StartingHost) parts().host(node)).ownAddress(node, port)
        : parts().advertised().of(node, port);
  }

  private SortedMap<String, HostPort> peers(String node, String port) {
    var peers = new TreeMap<String, HostPort>();
    spec().nodeNames().stream()
        .filter(peer -> !peer.equals(node) && spec().ports().contains(port))
        .forEach(peer -> peers.put(peer, route(node, peer, port)));
    return peers;
  }

  private List<NodePlace.Endpoint> endpoints(
      Predicate<ServiceSpec> isWanted, BiFunction<String, String, HostPort> address) {
    var topology = parts().topology();
    var endpoints = new ArrayList<NodePlace.Endpoint>();
    for (String to : topology.isNamed() ? topology.nodes() : List.<String>of()) {
      var service = topology.of(to);
      for (String port : isWanted.test(service) ? service.ports() : List.<String>of()) {
        endpoints.add(new NodePlace.Endpoint(service.name(), to, port, address.apply(to, port)));
      }
    }
    return endpoints;
  }

  private HostPort route(String from, String to, String port) {
    if (from.equals(to)) {
      return listen(to, port);
    }
    return has(NodeSettings.Option.PACKETS)
        ? ((StartingHost) parts().host(to)).ownAddress(to, port)
        : parts().hostNames().of(new Link(from, to), parts().wiring().entrance(from, to, port));
  }

  @Override
  protected final void launchFirst(List<Node> nodes) {
    declared.ifPresent(leader -> nodes.forEach(node -> leader.listenTo(node, parts().logs())));
    nodes.forEach(node -> parts().agents().starting(node.name(), true));
    spawn(nodes);
  }

  @Override
  public final void launch(Node node) {
    declared.ifPresent(leader -> leader.starts(node));
    disks().ifPresent(disks -> disks.starting(node));
    parts().agents().starting(node.name(), true);
    spawn(node);
  }

  /** Uses the user's function if there is one, and otherwise the nodes' logs. */
  @Override
  protected final Optional<Leadership> leadership(List<Node> nodes) {
    return super.leadership(nodes)
        .or(() -> declared.map(logged -> () -> logged.last().filter(this::alive)));
  }

  @Override
  protected final Optional<Function<Node, Answer>> portlessProbe() {
    return Optional.of(
        node -> !alive(node) ? Answer.REFUSED : isPaused(node) ? Answer.SILENT : Answer.ANSWERED);
  }

  @Override
  public final Optional<String> end(Node node) {
    return exitCode(node).map(code -> "ended with exit code " + code);
  }

  @Override
  public final void restarted(Node node, boolean isReady) {
    if (isReady) {
      parts().data().kept().started(node.name());
      disks().ifPresent(disks -> disks.ready(node));
      observeOutput(node);
    } else {
      parts().data().kept().startFailed(node.name(), () -> localData(node.name()));
    }
  }

  /** Returns this service's disks, unless their server has exited, which is reported otherwise. */
  private Optional<FuseDisks> disks() {
    boolean isServed = has(NodeSettings.Option.DISKS) && !parts().data().haveDisksEnded();
    return isServed ? parts().data().disks() : Optional.empty();
  }

  /** Returns a folder of this machine that has the data of a node that is down. */
  protected Path localData(String node) throws IOException {
    return parts().data().folder(node);
  }

  @Override
  public final boolean restartsOnExit() {
    return has(NodeSettings.Option.RESTARTS);
  }

  @Override
  public final boolean seesCrashes() {
    return true;
  }

  @Override
  public final ReadyQuestion question(Node node) {
    parts().controllers().listens(node);
    var settings = spec().nodes();
    Predicate<Node> printed =
        settings
            .readyLine()
            .<Predicate<Node>>map(line -> new PrintedLine(line, parts().logFile(node.name())))
            .orElse(any -> true);
    Predicate<Node> isReady = printed.and(this::isHealthy).and(settings.readyWhen());
    return new ReadyQuestion(node, spec().isFailoverCluster() ? asDirectCall(isReady) : isReady);
  }

  /** Such a check also runs while the node is up, and may query its peers. That is no bypass. */
  private Predicate<Node> asDirectCall(Predicate<Node> check) {
    return node -> {
      Runnable end = parts().directCalls().begin();
      try {
        return check.test(node);
      } finally {
        end.run();
      }
    };
  }

  @Override
  public final Optional<SetupFailure> fatalFailure() {
    return parts().controllers().failure();
  }

  /** A readiness check that belongs to the kind of service. */
  protected boolean isHealthy(Node node) {
    return true;
  }

  @Override
  public final String explanation(Node node) {
    String text = logText(node);
    boolean mayBeDeadlocked = usesFaketime() && alive(node) && log(node).isEmpty();
    return parts().data().hint(text) + (mayBeDeadlocked ? FAKETIME_DEADLOCK : "") + "; " + text;
  }

  @Override
  public Optional<String> harnessTrouble(Node node) {
    var data = parts().data();
    if (data.haveDisksEnded()) {
      return Optional.of(
          "the FUSE server behind the fault-injecting disks (withDisks()) has exited");
    } else if (!data.hint(logText(node)).isEmpty()) {
      return Optional.of(
          "the file system of withDisks() does not support an operation that the node needs");
    } else if (exitCode(node).filter(NOT_EXECUTABLE::contains).isPresent()) {
      return Optional.of("a program or library is missing or not executable");
    } else if (JobDetection.isAmbiguous(this, node)) {
      return Optional.of(JobDetection.AMBIGUOUS);
    } else if (usesFaketime()
        && log(node).stream().anyMatch(line -> line.startsWith("libfaketime"))) {
      return Optional.of("libfaketime, which withClocks() preloads, reported an error");
    }
    return parts().broken();
  }

  /** Returns whether libfaketime skews the clocks of the nodes. */
  protected final boolean usesFaketime() {
    return has(NodeSettings.Option.CLOCKS) && Faketime.isInstalled();
  }

  /**
   * Gives the nodes the Java agent if the plan needs it. The agent skews their clocks if
   * libfaketime is missing, or if no service has asked for clocks although the plan needs them.
   */
  protected final void prepareAgents() {
    boolean isTarget = !spec().isExempt();
    boolean hasPoints = parts().hasPoints(spec());
    boolean isRequested =
        parts().topology().services().stream()
            .anyMatch(one -> one.nodes().has(NodeSettings.Option.CLOCKS));
    boolean hasClock =
        isRequested
            ? has(NodeSettings.Option.CLOCKS) && !usesFaketime()
            : isTarget && parts().wants(Clocks.class);
    if (hasPoints || hasClock) {
      spec().nodeNames().forEach(node -> parts().agents().add(node, hasPoints, hasClock));
    }
    if (hasClock) {
      capabilities().with(Clocks.class, parts().agents()::clocks);
    }
  }
}
