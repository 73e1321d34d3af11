package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Pressure;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.Processes.Ending;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.internal.Steps;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.internal.agent.Agents;
import dev.ordeal.harness.internal.debug.Debugging;
import dev.ordeal.harness.internal.jvm.LocalJvms;
import dev.ordeal.harness.internal.jvm.ProcessThreads;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.nodes.NodeSettings.Option;
import dev.ordeal.harness.internal.nodes.Redirection;
import dev.ordeal.harness.internal.nodes.TempFolder;
import dev.ordeal.harness.internal.nodes.Terminal;
import dev.ordeal.harness.internal.packets.PacketFilter;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.reaper.OrphanSweep;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.StartingHost;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.internal.sockets.NodeSockets;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Runs the nodes of one service as child processes. */
final class ProcessHost extends StartingHost {
  private final Homes homes;
  private final TempFolders temporary = new TempFolders();
  private final Map<String, NodeProcess> processes = new LinkedHashMap<>();
  private final Map<String, Runnable> cleanups = new ConcurrentHashMap<>();
  private Optional<ProcessClocks> clocks = Optional.empty();
  private volatile boolean closing;

  ProcessHost(ServiceSpec spec, ClusterParts parts) {
    super(spec, parts);
    this.homes = new Homes(spec.ports(), parts.ports());
    spec.nodeNames().forEach(name -> processes.put(name, new NodeProcess(parts.logFile(name))));
    capabilities()
        .with(Pressure.class, () -> new ProcessPressure(this::process))
        .withAny(Clocks.class, () -> clocks)
        .with(Jvms.class, () -> new LocalJvms(node -> process(node).pids()))
        .with(DataFiles.class, () -> parts.data().files(this::alive))
        .with(Storage.class, () -> parts.data().storage(this::alive));
  }

  @Override
  protected void prepare() {
    OrphanSweep.sweepOnce();
    var names = spec().nodeNames();
    prepareAgents();
    if (usesFaketime()) {
      var probe = spec().nodes().probe();
      clocks =
          Optional.of(
              new ProcessClocks(clockFolder(), names, this::process, this::probedAddress, probe));
    }
    if (has(Option.PACKETS)) {
      joinNetwork();
    }
    names.forEach(homes::give);
  }

  /** The first service creates the network of all, because it is also the last to be closed. */
  private void joinNetwork() {
    var first = (ProcessHost) parts().hosts().get(0);
    first
        .homes
        .network()
        .ifPresentOrElse(homes::join, () -> homes.spreadOver(parts().topology().nodes()));
  }

  @Override
  protected PacketFilter filter(String node) {
    return Objects.requireNonNull(homes.network().orElseThrow().namespaces().get(node), node);
  }

  @Override
  protected Optional<String> broken() {
    return homes.network().flatMap(NodeNetwork::broken);
  }

  private NodeProcess process(Node node) {
    return ofNode(processes, node);
  }

  private Path data(String node) {
    return parts().data().folder(node);
  }

  @Override
  public HostPort address(String node, String port) {
    return homes.of(node, port);
  }

  @Override
  protected HostPort listen(String node, String port) {
    return address(node, port);
  }

  @Override
  protected HostPort ownAddress(String node, String port) {
    return address(node, port);
  }

  @Override
  protected void spawn(Node node) {
    spawn(List.of(node));
  }

  /** Creates the data of all nodes first, so that they start together. */
  @Override
  protected synchronized void spawn(List<Node> nodes) {
    nodes.stream().map(this::preparedLaunch).toList().forEach(Runnable::run);
  }

  private Runnable preparedLaunch(Node node) {
    if (closing) {
      throw new IllegalStateException("the cluster is closed");
    }
    var name = node.name();
    var place = place(name, data(name).toString());
    var version = program(name);
    writeFiles(place, parts().data().given(name));
    clocks.ifPresent(clock -> clock.starting(name));
    List<String> program =
        version.command() instanceof JavaCommand java
            ? java.apply(place, version.environment())
            : withAbsoluteProgram(version.command().apply(place));
    var environment = new HashMap<>(environment(place));
    temporary.of(name).addTo(environment, program);
    // A copy would differ in what has been synced, or in the time of a skewed clock.
    boolean mayCopy = !has(Option.DISKS) && clocks.isEmpty();
    var initializer =
        new DataInitializer(place, environment, parts().logFile(name), mayCopy, has(Option.DISKS));
    Path data = data(name);
    cleanups.put(name, () -> version.launchSteps().ended(data));
    program = version.launchSteps().prepare(data, program, environment, initializer);
    var agent = parts().agents().folder(name).map(Path::toString);
    if (agent.isPresent() && TempFolder.isJava(program)) {
      program = new ArrayList<>(program);
      program.add(1, Agents.option(agent.get()));
    } else if (agent.isPresent()) {
      String own = environment.getOrDefault(Agents.VARIABLE, System.getenv(Agents.VARIABLE));
      environment.put(Agents.VARIABLE, Agents.options(agent.get(), own));
    }
    var hostNames = parts().hostNames().option(name);
    if (hostNames.isPresent()) {
      program = new ArrayList<>(program);
      program.add(1, hostNames.get());
    }
    if (Terminal.isNeededBy(program)) {
      unbuffer(node, environment);
    }
    var command = new ArrayList<String>();
    homes.network().ifPresent(own -> command.addAll(own.enter(name)));
    command.addAll(temporary.of(name).command(program));
    return Debugging.selects(spec().name(), name)
        ? () ->
            process(node)
                .spawnDebugged(
                    place,
                    command,
                    environment,
                    parts().ports().take(),
                    name.equals(spec().nodeNames().get(0)))
        : () -> process(node).spawn(place, command, environment);
  }

  private void unbuffer(Node node, Map<String, String> environment) {
    if (!isLogSearched(node.name())) {
      startsWithoutTerminal(node.name(), "");
      return;
    }
    startsOnTerminal(node.name(), environment);
    try {
      process(node).useTerminal();
    } catch (IOException none) {
      startsWithoutTerminal(node.name(), String.valueOf(none.getMessage()));
    }
  }

  @Override
  protected void flushLog(Node node) {
    process(node).flushLog();
  }

  /**
   * A node runs in its data folder, but a user writes a path from the test's working directory. A
   * bare name is still searched on the PATH.
   */
  private static List<String> withAbsoluteProgram(List<String> command) {
    var program = new File(command.isEmpty() ? "" : command.get(0));
    if (program.getParent() == null || program.isAbsolute() || !program.isFile()) {
      return command;
    }
    return Stream.concat(Stream.of(program.getAbsolutePath()), command.stream().skip(1)).toList();
  }

  @Override
  protected boolean readsHostsFile() {
    return versions().allMatch(version -> version.command() instanceof JavaCommand);
  }

  private Map<String, String> environment(NodePlace place) {
    var users = Map.<String, String>copyOf(program(place.name()).environment().apply(place));
    return clocks.map(clock -> clock.environment(place.name(), users)).orElse(users);
  }

  /**
   * Returns a reason to delay the node's launch if another program is listening on one of the
   * node's ports. That program would otherwise be mistaken for the node.
   */
  @Override
  public Optional<String> obstacle(Node node) {
    homes.refresh(node.name());
    return homes.allOf(node.name()).stream()
        .filter(Listening::at)
        .findFirst()
        .map(port -> "another program is listening on its port " + port);
  }

  @Override
  protected Optional<Long> exitCode(Node node) {
    return process(node).exitCode();
  }

  @Override
  public boolean listens(Node node) {
    homes.refresh(node.name());
    return spec().ports().isEmpty() || Listening.at(probedAddress(node));
  }

  @Override
  protected boolean isHealthy(Node node) {
    return program(node.name()).launchSteps().isReady(node);
  }

  @Override
  public void ready(Node node) {
    homes.refresh(node.name());
    process(node).ready();
    program(node.name()).launchSteps().ready(data(node.name()));
    parts().agents().starting(node.name(), false);
    clocks.ifPresent(clock -> clock.started(node));
  }

  @Override
  public void exited(Node node) {
    refuseClients(node);
  }

  @Override
  public boolean relocate(Node node) {
    boolean isTaken = process(node).portTaken();
    if (isTaken) {
      String name = node.name();
      homes.give(name);
      parts().data().given(name).reset();
      spec().ports().forEach(port -> parts().wiring().moved(name, port, address(name, port)));
    }
    return isTaken;
  }

  /**
   * Returns whether the node logged that its port is in use, and one of its ports is indeed not
   * free. This can be temporary: recently closed connections block a port for a server that does
   * not set {@code SO_REUSEADDR}.
   */
  @Override
  public boolean isHeldUp(Node node) {
    return process(node).portTaken()
        && !homes.allOf(node.name()).stream().allMatch(Listening::isFree);
  }

  /**
   * Returns why a failed launch is the fault of the harness or the machine rather than of the node,
   * if it is. A port conflict counts only if the node is down and one of its ports really is in
   * use; an error in the node's log is not enough.
   */
  @Override
  public Optional<String> harnessTrouble(Node node) {
    boolean isBlocked = !alive(node) && (obstacle(node).isPresent() || isHeldUp(node));
    return isBlocked ? Optional.of("one of its ports is in use") : super.harnessTrouble(node);
  }

  @Override
  public List<Death> deaths(Node node) {
    return process(node).unexpectedDeaths(node.name());
  }

  @Override
  protected Optional<JvmThreads> threads(String node) {
    return Optional.ofNullable(processes.get(node))
        .flatMap(process -> ProcessThreads.among(process.pids(), parts().logFile(node)));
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
  protected Optional<String> objection(Deed action) {
    return PosixSignals.objection(action, Platform.current());
  }

  @Override
  protected List<Runnable> prepareFreeze(List<Node> nodes) {
    var own = nodes.stream().map(this::process).toList();
    return objection(Deed.PAUSE).isPresent() ? List.of() : List.of(() -> freeze(own));
  }

  /**
   * The main processes stop before the slow search for their descendants. A kill often follows an
   * acknowledgement, and any delay gives a periodic flush the chance to save that write.
   */
  private static void freeze(List<NodeProcess> all) {
    var main = all.stream().flatMap(process -> process.mainPid().stream()).toList();
    PosixSignals.send("STOP", main);
    var rest = all.stream().flatMap(process -> process.pids().stream());
    PosixSignals.send("STOP", rest.filter(pid -> !main.contains(pid)).toList());
  }

  /** Clients are refused as soon as the signal is sent, before the process exits. */
  @Override
  protected void kill(List<Node> nodes) {
    signalKill(nodes.stream().map(this::process).toList());
    for (Node node : nodes) {
      refuseClients(node);
      process(node).kill();
      cleanUpAfter(node.name());
      homes.refresh(node.name());
    }
  }

  /** Finds all processes before it signals the first, because the search is slow. */
  private static void signalKill(Collection<NodeProcess> all) {
    all.forEach(NodeProcess::surveySharedMemory);
    all.stream().map(NodeProcess::prepareKill).toList().forEach(Runnable::run);
  }

  @Override
  protected Ending stop(Node node, Duration grace) {
    process(node).surveySharedMemory();
    var own = program(node.name()).launchSteps().stopSignal();
    var signal = own.or(() -> spec().server().flatMap(KnownServer::stopSignal));
    var ending = process(node).stop(node.name(), grace, signal);
    cleanUpAfter(node.name());
    refuseClients(node);
    homes.refresh(node.name());
    return ending;
  }

  @Override
  protected void pause(Node node) {
    process(node).pause(node.name());
  }

  @Override
  protected void resume(Node node) {
    process(node).resume(node.name());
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
    var sockets = new HashMap<String, NodeSockets>();
    processes.forEach(
        (name, process) -> sockets.put(name, local.of(process.sampledPids()).at(addresses(name))));
    return sockets;
  }

  @Override
  public void close() {
    closing = true;
    synchronized (this) {
      try {
        Steps.runAll(List.of(() -> processes.forEach(this::sendClosingSignal), this::killAll));
      } finally {
        processes.values().forEach(NodeProcess::closeLog);
        processes.values().forEach(NodeProcess::removeSharedMemory);
        processes.keySet().forEach(this::cleanUpAfter);
        temporary.delete();
        homes.close();
        clocks.ifPresent(ProcessClocks::close);
        versions().forEach(version -> version.launchSteps().closed());
      }
    }
  }

  private void cleanUpAfter(String node) {
    Optional.ofNullable(cleanups.remove(node)).ifPresent(Runnable::run);
  }

  private void sendClosingSignal(String node, NodeProcess process) {
    var signal = program(node).launchSteps().closingSignal();
    if (signal.isPresent()) {
      process.stop(node, Duration.ofSeconds(5), signal);
    }
  }

  /** Signals all processes before waiting for any, so that they exit in parallel. */
  private void killAll() {
    signalKill(processes.values());
    Steps.runAll(processes.values().stream().<Runnable>map(process -> process::kill).toList());
  }
}
