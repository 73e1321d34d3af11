package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.results.internal.secrets.Secrets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Collects the lines with which the nodes report that a thread has died. Thread-safe. */
final class UncaughtExceptions implements AutoCloseable {
  /** The JVM and Python print this, and so do handlers that log in their place. */
  private static final Pattern REPORT =
      Pattern.compile("(?i)\\b(?:exception in thread|uncaught exception)\\b.{0,200}");

  private static final int MOST = 3;

  private final List<Logs.Following> following = new ArrayList<>();
  private final Map<String, String> notes = new LinkedHashMap<>();

  void follow(Cluster cluster) {
    var processes = cluster.capability(Processes.class);
    for (Node node : cluster.nodes()) {
      cluster
          .capability(Logs.class)
          .filter(any -> processes.filter(all -> all.isObserved(node)).isPresent())
          .ifPresent(logs -> following.add(logs.follow(node, line -> read(node.name(), line))));
    }
  }

  /** Lines that differ only in numbers count as one, as those of a pool's threads do. */
  private synchronized void read(String node, String line) {
    if (notes.size() < MOST && REPORT.matcher(line).find()) {
      REPORT
          .matcher(Secrets.redact(line))
          .results()
          .map(found -> "A thread of " + node + " died: " + found.group())
          .limit(1)
          .forEach(note -> notes.putIfAbsent(note.replaceAll("\\d", ""), note));
    }
  }

  /** Returns a note for each thread that has died since the last call. */
  synchronized List<String> drain() {
    var all = List.copyOf(notes.values());
    notes.clear();
    return all;
  }

  @Override
  public void close() {
    following.forEach(Logs.Following::close);
  }
}
