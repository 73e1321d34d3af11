package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** Follows the logs of a cluster for the line that shows a snapshot's transfer. Thread-safe. */
public final class SnapshotTransfer implements AutoCloseable {
  private final AtomicBoolean isLogged = new AtomicBoolean();
  private final List<Logs.Following> logs;

  /** Follows what some nodes log from now on. Without their logs, no transfer is ever seen. */
  public SnapshotTransfer(Cluster cluster, List<String> nodes, Pattern line) {
    logs =
        cluster.capability(Logs.class).stream()
            .flatMap(all ->
                cluster.nodes().stream()
                    .filter(node -> nodes.contains(node.name()))
                    .map(node -> all.follow(node, text -> read(line, text))))
            .toList();
  }

  private void read(Pattern line, String text) {
    if (line.matcher(text).find()) {
      isLogged.set(true);
    }
  }

  /** Returns whether a node has logged the line. */
  boolean hasBegun() {
    for (Logs.Following log : logs) {
      if (!isLogged.get() && log instanceof WholeLogs.Reading whole) {
        whole.catchUp();
      }
    }
    return isLogged.get();
  }

  @Override
  public void close() {
    logs.forEach(Logs.Following::close);
  }
}
