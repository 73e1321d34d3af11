package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * Follows the log of a node for the line that shows it receiving a snapshot. A line of the sender
 * would not do, because it may concern another node. Thread-safe.
 */
public final class SnapshotTransfer implements AutoCloseable {
  private final AtomicBoolean isLogged = new AtomicBoolean();
  private final Optional<Logs.Following> log;

  /** Follows what the node logs from now on. Without its log, no transfer is ever seen. */
  public SnapshotTransfer(Cluster cluster, String name, Pattern line) {
    Node node =
        cluster.nodes().stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();
    log = cluster.capability(Logs.class).map(all -> all.follow(node, text -> read(line, text)));
  }

  private void read(Pattern line, String text) {
    if (line.matcher(text).find()) {
      isLogged.set(true);
    }
  }

  /** Returns whether the node has logged the line. */
  boolean hasBegun() {
    if (!isLogged.get() && log.orElse(null) instanceof WholeLogs.Reading whole) {
      whole.catchUp();
    }
    return isLogged.get();
  }

  @Override
  public void close() {
    log.ifPresent(Logs.Following::close);
  }
}
