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

/**
 * The base class for clusters of real nodes. It manages the node names (n1, n2, ...), logs and data
 * folders.
 */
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

  /** Creates a cluster that has no nodes yet. */
  protected RealCluster(String backend, Site site, NodeSettings settings) {
    this.backend = backend;
    this.site = site;
    this.settings = settings;
    this.names = IntStream.rangeClosed(1, settings.count()).mapToObj(i -> "n" + i).toList();
    this.logs = new FileLogs(node -> logFile(site, node.name()));
    this.declared = settings.leaderLine().map(SelfDeclaredLeader::new);
  }

  /** Returns the cluster's capabilities, to which subclasses add during construction. */
  protected final Capabilities capabilities() {
    return capabilities;
  }

  /**
   * Finds the leader with the user's function if there is one, and otherwise from the nodes' logs.
   */
  private Optional<Leadership> leadership() {
    return settings
        .leader()
        .<Leadership>map(ask -> () -> ask.apply(nodes()))
        .or(() -> declared.map(said -> () -> said.last().filter(this::alive)));
  }

  /** Returns the folders of this cluster. */
  protected final Site site() {
    return site;
  }

  /** Returns the names of all nodes, including those that have not been added yet. */
  protected final List<String> names() {
    return names;
  }

  /** Adds the next node. */
  protected final void add(Node node) {
    nodes.add(node);
    declared.ifPresent(leader -> leader.listenTo(node, logs));
  }

  /** Returns the addresses at which a node reaches each of the others. */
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

  /** Returns the log file of a node. */
  protected final Path logFile(String name) {
    return logFile(site, name);
  }

  private static Path logFile(Site site, String name) {
    return site.logs().resolve(name + ".log").toAbsolutePath();
  }

  /** Mounts the file system that supports disk faults on the data folders. */
  protected final void openDisks() {
    disks = FuseDisks.open(site.data(), names, this::killTogether);
  }

  /**
   * Returns a clause to append to a start failure if the node's output points to the
   * fault-injecting file system, and an empty string otherwise.
   */
  protected final String hint(String said) {
    var mounted = disks;
    return mounted == null ? "" : mounted.hint(said);
  }

  /**
   * Creates a temporary folder next to the data folders. It is deleted at the latest when this JVM
   * ends.
   */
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

  /** Unmounts the disks, if any, and deletes the data. The nodes must have ended. */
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
