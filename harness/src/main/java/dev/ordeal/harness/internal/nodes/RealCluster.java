package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.disks.FuseDisks;
import dev.ordeal.harness.internal.Capabilities;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import dev.ordeal.harness.internal.supervision.Supervision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What clusters of real nodes share: nodes called n1, n2, ..., their logs, and their data. */
public abstract class RealCluster implements Cluster, Processes, Deaths {
  private final String backend;
  private final Site site;
  private final List<String> names;
  private final List<Node> nodes = new CopyOnWriteArrayList<>();
  private final Capabilities capabilities = new Capabilities();
  private final FileLogs logs;

  private final List<Path> scratch = new CopyOnWriteArrayList<>();
  private final NodeSettings settings;
  private final Optional<SelfDeclaredLeader> declared;
  private volatile @Nullable FuseDisks disks;
  private volatile @Nullable Supervisor supervisor;

  /** A cluster of such nodes, none of which is there yet. */
  protected RealCluster(String backend, Site site, NodeSettings settings) {
    this.backend = backend;
    this.site = site;
    this.settings = settings;
    this.names = IntStream.rangeClosed(1, settings.count()).mapToObj(i -> "n" + i).toList();
    this.logs = new FileLogs(node -> logFile(site, node.name()));
    this.declared = settings.leaderLine().map(SelfDeclaredLeader::new);
  }

  /** What it can do; subclasses add to it while they are made. */
  protected final Capabilities capabilities() {
    return capabilities;
  }

  /** Asks the user's function who leads, if there is one, or else the nodes' logs. */
  private Optional<Leadership> leadership() {
    return settings
        .leader()
        .<Leadership>map(ask -> () -> ask.apply(nodes()))
        .or(() -> declared.map(said -> () -> said.last().filter(this::alive)));
  }

  /** Where it is. */
  protected final Site site() {
    return site;
  }

  /** The names of all nodes that there will be. */
  protected final List<String> names() {
    return names;
  }

  /** The next node is there. */
  protected final void add(Node node) {
    nodes.add(node);
    declared.ifPresent(leader -> leader.listenTo(node, logs));
  }

  /** Where a node reaches each of the others. */
  protected final SortedMap<String, HostPort> others(
      String name, Function<String, HostPort> address) {
    var others = new TreeMap<String, HostPort>();
    names.stream()
        .filter(other -> !other.equals(name))
        .forEach(other -> others.put(other, address.apply(other)));
    return others;
  }

  /** Waits until all nodes, which have been launched, are ready; the launcher restarts them. */
  protected final void supervise(Launcher launcher) {
    var created = new Supervisor(this::nodes, launcher, settings.startTimeout());
    supervisor = created;
    created.awaitFirstStart();
  }

  private Supervisor supervisor() {
    var created = supervisor;
    if (created == null) {
      throw new IllegalStateException("the cluster is not open yet");
    }
    return created;
  }

  @Override
  public final void start(Node node) {
    startTogether(List.of(node));
  }

  @Override
  public final void startTogether(Collection<Node> together) {
    supervisor().start(together);
  }

  /** Must precede every kill or stop, so that the node is not launched again. */
  protected final void ending(Node node) {
    supervisor().ending(node);
  }

  final NodeSettings nodeSettings() {
    return settings;
  }

  final void launching(Node node) {
    declared.ifPresent(leader -> leader.starts(node));
  }

  final boolean haveDisksEnded() {
    var mounted = disks;
    var server = mounted == null ? null : mounted.process();
    return server != null && !server.isAlive();
  }

  /** The log of a node. */
  protected final Path logFile(String name) {
    return logFile(site, name);
  }

  private static Path logFile(Site site, String name) {
    return site.logs().resolve(name + ".log").toAbsolutePath();
  }

  /** From now on, data folders lie on disks with faults. */
  protected final void openDisks() {
    disks = FuseDisks.open(site.data(), names, this::killTogether);
  }

  /** Whether our disks are why a node failed that said this: a clause to go on with, or nothing. */
  protected final String hint(String said) {
    var mounted = disks;
    return mounted == null ? "" : mounted.hint(said);
  }

  /** A folder beside the data for what the cluster itself needs; it is gone when this JVM is. */
  protected final Path scratch(String name) {
    var folder = site.data().resolveSibling(name).toAbsolutePath();
    try {
      Files.createDirectories(folder);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot create " + folder, failure);
    }
    AbandonedData.entrust(folder);
    scratch.add(folder);
    return folder;
  }

  @Override
  public final String backend() {
    return backend;
  }

  @Override
  public final List<Node> nodes() {
    return List.copyOf(nodes);
  }

  @Override
  public final <C> Optional<C> capability(Class<C> kind) {
    if (kind == Processes.class || kind == Deaths.class) {
      return Optional.of(kind.cast(this));
    } else if (kind == Supervision.class) {
      return Optional.ofNullable(supervisor).map(kind::cast);
    } else if (kind == Logs.class) {
      return Optional.of(kind.cast(logs));
    } else if (kind == Leadership.class) {
      return leadership().map(kind::cast);
    } else if (kind == Disks.class) {
      return Optional.ofNullable(disks).map(kind::cast);
    }
    return capabilities.get(kind);
  }

  /** Stops launching nodes and following their logs; the first step of closing. */
  protected final void stopSupervising() {
    Optional.ofNullable(supervisor).ifPresent(Supervisor::close);
    logs.close();
  }

  /** Unmounts the disks, if there are any, and deletes the data; the nodes have ended before. */
  protected final void closeData() {
    var mounted = disks;
    try {
      if (mounted != null) {
        mounted.close();
      }
    } finally {
      try {
        delete(site.data());
        for (Path folder : scratch) {
          delete(folder);
        }
      } catch (IOException failure) {
        System.getLogger(getClass().getName())
            .log(System.Logger.Level.WARNING, "cannot delete " + site.data() + ": " + failure);
      }
    }
  }

  private static void delete(Path folder) throws IOException {
    Folders.delete(folder);
    AbandonedData.release(folder);
  }
}
