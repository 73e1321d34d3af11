package dev.ordeal.harness.cluster;

import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.InParallel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that many tests share, one at a time, because a real cluster takes seconds to open.
 * Each test starts with all nodes running and all links healed, and does not see the keys and
 * messages of other tests.
 */
public final class ReusedCluster implements AutoCloseable {
  private final Backend backend;
  private @Nullable Path folder;
  private @Nullable Site site;
  private @Nullable Cluster cluster;
  private int turns;

  /** Creates a cluster on this backend. It is opened on the first call of {@link #take}. */
  public ReusedCluster(Backend backend) {
    this.backend = backend;
  }

  /** Starts a test's turn and returns the cluster, opening it if necessary. */
  public Cluster take() throws IOException {
    turns++;
    if (cluster == null) {
      folder = Files.createTempDirectory("ordeal-standing");
      var logs = Files.createDirectory(folder.resolve("logs"));
      site = new Site(42, logs, Files.createDirectory(folder.resolve("data")));
      cluster = backend.open(site);
    }
    return cluster;
  }

  /** Returns the site of the open cluster. */
  public Site site() {
    return Objects.requireNonNull(site, "take it first");
  }

  /** Returns a driver whose keys and texts are private to the current turn. */
  public ClusterDriver driver() {
    return new ClusterDriver(Objects.requireNonNull(cluster, "take it first"), "turn " + turns);
  }

  /**
   * Ends a turn: heals faults, restarts dead nodes, and makes every node sync a write. If that
   * fails, the cluster is closed and the next turn opens a new one.
   */
  public void giveBack() throws Exception {
    var standing = cluster;
    if (standing == null) {
      return;
    }
    try {
      restore(standing);
      for (Node node : standing.nodes()) {
        driver().call(node, Map.of("type", "put", "key", "end of turn", "value", turns));
      }
    } catch (Exception | Error broken) {
      close();
      throw broken;
    }
  }

  private static void restore(Cluster standing) {
    standing.capability(Network.class).ifPresent(Network::heal);
    var processes = standing.capability(Processes.class).orElseThrow();
    for (Node node : standing.nodes()) {
      standing.capability(Disks.class).ifPresent(disks -> disks.heal(node));
      standing.capability(Clocks.class).ifPresent(clocks -> clocks.heal(node));
      processes.resume(node);
    }
    InParallel.run("restarting", standing.nodes(), processes::start);
  }

  @Override
  public void close() {
    var standing = cluster;
    cluster = null;
    if (standing != null) {
      standing.close();
    }
    try {
      if (folder != null) {
        Folders.delete(folder);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
