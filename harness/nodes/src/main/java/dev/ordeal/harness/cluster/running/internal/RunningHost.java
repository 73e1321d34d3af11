package dev.ordeal.harness.cluster.running.internal;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.Processes.Ending;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.StandardStreams;
import dev.ordeal.harness.internal.jvm.OwnThreads;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.ReadyQuestion;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.services.AdvertisingServer;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.KnownServer;
import dev.ordeal.harness.internal.services.ServiceHost;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.StubSource;
import dev.ordeal.harness.internal.sockets.AddressedServer;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.internal.sockets.NodeSockets;
import dev.ordeal.harness.internal.supervision.JvmThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Stands in for nodes that were running before the cluster opened, and keep running after it
 * closes, or for a stub that lives as long as the cluster. Their exits are unknown. So are their
 * logs and threads, except for the application of a stack that is in the test's JVM.
 */
final class RunningHost extends ServiceHost {
  private final RunningRunner runner;
  private final UserControlledProcesses processes;
  private final Map<String, HostPort> homes = new ConcurrentHashMap<>();

  /** The nodes whose address must be looked up again, because they have been restarted. */
  private final Set<String> launched = ConcurrentHashMap.newKeySet();

  /** The error of each node whose latest start action failed. */
  private final Map<String, String> failures = new ConcurrentHashMap<>();

  /** The local processes that last served each node's address. */
  private final Map<String, List<Long>> servers = new ConcurrentHashMap<>();

  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile Optional<StubSource.Stub> stub = Optional.empty();

  /** Present if the application's output is diverted into its log; ends that. */
  private volatile Optional<Runnable> diversion = Optional.empty();

  RunningHost(ServiceSpec spec, RunningRunner runner, ClusterParts parts) {
    super(spec, parts);
    this.runner = runner;
    this.processes = new UserControlledProcesses(runner.ways(), this::refuseClients);
  }

  private boolean isInThisJvm() {
    return runner.addresses().isEmpty();
  }

  @Override
  protected void prepare() {
    stub = runner.stubs().map(StubSource::create);
    if (spec().server().filter(KnownServer::advertisesItself).isPresent()
        && runner.addresses().get(0) instanceof AdvertisingServer server) {
      server.redirect(
          client -> parts().advertised().route(client, spec().name(), LinkLayout.FIRST));
    }
    if (!isInThisJvm()) {
      spec().nodeNames().forEach(name -> homes.put(name, lookUp(name)));
    }
    runner.links().forEach(link -> parts().wiring().add(link.apply(parts())));
  }

  @Override
  protected void opened() {
    String node = spec().nodeNames().get(0);
    if (isApplicationInThisJvm(node)) {
      diversion = Optional.of(StandardStreams.divertTo(parts().logFile(node)));
      Path log = parts().storedLog(node);
      StandardStreams.out().println(node + " runs in this JVM, whose output now goes to " + log);
    }
  }

  /** Copies of a stack may each have a stub, whose output and threads could not be told apart. */
  private boolean isApplicationInThisJvm(String node) {
    return spec().isNamed()
        && stub.isEmpty()
        && parts().topology().servesClients(node)
        && sockets(node, new LocalSockets(Platform.current())).view() == NodeSockets.View.TEST_JVM;
  }

  @Override
  protected Optional<JvmThreads> threads(String node) {
    return diversion.map(any -> OwnThreads.now());
  }

  private HostPort lookUp(String name) {
    return stub.map(own -> new Addresses(List.of(own.address())).of(0, name))
        .orElseGet(() -> runner.address(spec().nodeNames().indexOf(name), name));
  }

  @Override
  protected Optional<Object> stub() {
    return stub.map(StubSource.Stub::instance);
  }

  @Override
  public HostPort address(String node, String port) {
    return Objects.requireNonNull(homes.get(node));
  }

  @Override
  protected void launchFirst(List<Node> nodes) {}

  @Override
  protected Map<String, NodeSockets> sockets(LocalSockets local) {
    var sockets = new HashMap<String, NodeSockets>();
    homes.keySet().forEach(name -> sockets.put(name, sockets(name, local).at(addresses(name))));
    return sockets;
  }

  private NodeSockets sockets(String name, LocalSockets local) {
    if (runner.addresses().get(spec().nodeNames().indexOf(name)) instanceof AddressedServer known) {
      return NodeSockets.unread(NodeSockets.View.HIDDEN).at(known.addresses());
    }
    var found = local.ofServer(addresses(name).get(0), servers.getOrDefault(name, List.of()));
    servers.put(name, found.pids());
    return found;
  }

  @Override
  protected List<String> tmpfsMounts(Node node) {
    int index = spec().nodeNames().indexOf(node.name());
    return index < runner.addresses().size()
            && runner.addresses().get(index) instanceof AddressedServer known
        ? known.tmpfsMounts()
        : List.of();
  }

  /** A library has no port to probe, so its readiness check serves as its probe. */
  @Override
  protected Optional<Function<Node, Answer>> portlessProbe() {
    return spec().nodes().hasReadinessCheck()
        ? Optional.of(node -> isReady(node) ? Answer.ANSWERED : Answer.REFUSED)
        : Optional.empty();
  }

  private boolean isReady(Node node) {
    try {
      return spec().nodes().readyWhen().test(node);
    } catch (RuntimeException | AssertionError notReady) {
      return false;
    }
  }

  /**
   * Runs the user's start action for the node. If the action throws, the failure is recorded and
   * the start is retried, as it is for a process that exits during startup.
   */
  @Override
  public void launch(Node node) {
    failures.remove(node.name());
    try {
      processes.launch(node);
      launched.add(node.name());
    } catch (IllegalStateException failure) {
      failures.put(node.name(), String.valueOf(failure.getMessage()));
    }
  }

  /**
   * Returns the error of the user's start action, if the action threw. The cause may be the node or
   * the action itself, so the error is not blamed on the system under test.
   */
  @Override
  public Optional<String> harnessTrouble(Node node) {
    return Optional.ofNullable(failures.get(node.name()));
  }

  @Override
  public boolean alive(Node node) {
    return processes.alive(node);
  }

  @Override
  public Optional<String> end(Node node) {
    return harnessTrouble(node)
        .map(
            any -> "could not be started, because the start action given to RunningBackend failed");
  }

  @Override
  public boolean listens(Node node) {
    var name = node.name();
    if (failures.containsKey(name) || isInThisJvm()) {
      return !failures.containsKey(name);
    }
    if (launched.contains(name)) {
      var home = lookUp(name);
      if (!home.equals(homes.put(name, home))) {
        parts().wiring().moved(name, LinkLayout.FIRST, home);
      }
      launched.remove(name);
    }
    return Listening.at(probedAddress(node));
  }

  @Override
  public ReadyQuestion question(Node node) {
    return new ReadyQuestion(node, runner.isUp().and(spec().nodes().readyWhen()));
  }

  @Override
  public String explanation(Node node) {
    return isInThisJvm() || Listening.at(probedAddress(node))
        ? ""
        : "; start the node before the trial, or correct its address";
  }

  @Override
  protected Optional<String> objection(Deed action) {
    return processes.objection(action);
  }

  @Override
  protected List<Runnable> prepareFreeze(List<Node> nodes) {
    return nodes.stream().<Runnable>map(node -> () -> processes.freeze(node)).toList();
  }

  @Override
  protected void kill(List<Node> nodes) {
    InParallel.ifSeveral("killing", nodes, processes::kill);
  }

  @Override
  protected Ending stop(Node node, Duration grace) {
    processes.stop(node);
    return Ending.BY_ITSELF;
  }

  @Override
  protected void pause(Node node) {
    processes.pause(node);
  }

  @Override
  protected void resume(Node node) {
    processes.resume(node);
  }

  @Override
  public void close() {
    if (!isClosed.getAndSet(true)) {
      diversion.ifPresent(Runnable::run);
      stub.ifPresent(StubSource.Stub::close);
    }
  }
}
