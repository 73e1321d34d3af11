package dev.ordeal.harness.cluster.running;

import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Pressure;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.Capabilities;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.nodes.Launcher;
import dev.ordeal.harness.internal.nodes.ReadyQuestion;
import dev.ordeal.harness.internal.nodes.Supervisor;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.supervision.Supervision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster of nodes that were running before it opened and keep running after it closes. */
final class RunningCluster implements Cluster {
  static final String BACKEND = "running";

  private static final Set<Class<?>> NEED_A_START =
      Set.of(Disks.class, Clocks.class, Jvms.class, Pressure.class, Storage.class);

  private final RunningSettings settings;
  private final Site site;
  private final List<String> names;
  private final Addresses addresses;
  private final Capabilities capabilities = new Capabilities();
  private final Supervisor supervisor;
  private final ToldProcesses processes;
  private volatile List<Node> nodes = List.of();
  private volatile @Nullable ClientLinks links;

  RunningCluster(RunningSettings settings, Site site) {
    this.settings = settings;
    this.site = site;
    this.names = IntStream.rangeClosed(1, settings.nodes().count()).mapToObj(i -> "n" + i).toList();
    this.addresses = new Addresses(settings.addresses());
    this.supervisor =
        new Supervisor(this::nodes, new RunningLauncher(), settings.nodes().startTimeout());
    this.processes = new ToldProcesses(settings.ways(), this::ended, supervisor);
    capabilities
        .with(Supervision.class, () -> supervisor)
        .with(Processes.class, () -> processes)
        .withAny(Network.class, this::links)
        .withSingle(Probes.class, this::probes)
        .withAny(Traffic.class, () -> links().flatMap(ClientLinks::traffic))
        .withAny(
            Leadership.class, () -> settings.nodes().leader().map(ask -> () -> ask.apply(nodes())));
  }

  /** Opens the proxies and waits for the nodes. After a failure, {@link #close} cleans up. */
  void open() {
    if (!settings.isInThisJvm()) {
      var homes = new LinkedHashMap<String, HostPort>();
      names.forEach(name -> homes.put(name, address(name)));
      links = new ClientLinks(homes, site.seed());
    }
    var found = new ArrayList<Node>();
    for (String name : names) {
      found.add(new RunningNode(name, links().map(there -> there.proxy(name))));
    }
    nodes = List.copyOf(found);
    supervisor.awaitFirstStart();
  }

  private Optional<Probes> probes() {
    return settings.isInThisJvm() && settings.nodes().hasReadinessCheck()
        ? Optional.of(new ReadinessProbes(settings.nodes().readyWhen()))
        : links().map(there -> there.probes(settings.nodes().probe()));
  }

  private Optional<ClientLinks> links() {
    return Optional.ofNullable(links);
  }

  private HostPort address(String name) {
    return addresses.of(names.indexOf(name), name);
  }

  private void ended(Node node) {
    links().ifPresent(there -> there.ended(node.name()));
  }

  /** Nodes that the user starts: their exits and logs are unknown. */
  private final class RunningLauncher implements Launcher {
    private final Set<String> launched = ConcurrentHashMap.newKeySet();

    /** The error of each node whose latest start action failed. */
    private final Map<String, String> failures = new ConcurrentHashMap<>();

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
     * Returns the error of the user's start action, if the action threw. The cause may be the node
     * or the action itself, so the error is not blamed on the system under test.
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
              any ->
                  "could not be started, because the start action given to RunningBackend failed");
    }

    /**
     * Returns whether the node accepts connections. After a restart, the node's address is looked
     * up again, because it may have changed.
     */
    @Override
    public boolean listens(Node node) {
      if (failures.containsKey(node.name())) {
        return false;
      }
      var there = links;
      if (there != null && launched.contains(node.name())) {
        there.moved(node.name(), address(node.name()));
        launched.remove(node.name());
      }
      return there == null || Listening.at(there.home(node.name()));
    }

    @Override
    public String port(Node node) {
      return links().map(there -> there.home(node.name()).toString()).orElse("in this JVM");
    }

    @Override
    public void admitClients(Node node) {
      links().ifPresent(there -> there.started(node.name()));
    }

    @Override
    public ReadyQuestion question(Node node) {
      return new ReadyQuestion(node, settings.nodes().readyWhen());
    }

    @Override
    public String explanation(Node node) {
      return links().filter(there -> !Listening.at(there.home(node.name()))).isPresent()
          ? "; start the node before the trial, or correct its address"
          : "";
    }
  }

  @Override
  public String backend() {
    return BACKEND;
  }

  @Override
  public List<Node> nodes() {
    return nodes;
  }

  @Override
  public <C> Optional<C> capability(Class<C> kind) {
    return capabilities.get(kind);
  }

  @Override
  public Optional<String> whyNot(Class<?> kind) {
    if (kind == Network.class) {
      return Optional.of(
          "its nodes are in the test's JVM, so clients call them directly and there are no network"
              + " links");
    }
    return NEED_A_START.contains(kind)
        ? Optional.of(
            "it did not start the nodes; start them with a ProcessBackend or a ContainerBackend")
        : Optional.empty();
  }

  /**
   * Closes the client proxies and deletes the run's data folder, which nodes that Ordeal did not
   * start never use.
   */
  @Override
  public void close() {
    supervisor.close();
    links().ifPresent(ClientLinks::close);
    links = null;
    try {
      Folders.delete(site.data());
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot delete " + site.data(), failure);
    }
  }
}
