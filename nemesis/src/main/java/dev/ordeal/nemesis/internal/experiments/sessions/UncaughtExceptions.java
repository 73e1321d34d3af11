package dev.ordeal.nemesis.internal.experiments.sessions;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the lines with which the logs of nodes report that a thread has died. Not thread-safe. */
final class UncaughtExceptions {
  /** The JVM and Python print this, and so do handlers that log in their place. */
  private static final Pattern REPORT =
      Pattern.compile("(?:Exception in thread|[Uu]ncaught [Ee]xception)\\b.{0,200}");

  private static final int MOST_NOTES = 3;
  private static final int MOST_BYTES = 16 << 20;

  private final Map<String, Path> logs = new LinkedHashMap<>();
  private final Map<String, Long> offsets = new HashMap<>();

  void follow(Cluster cluster, Path folder) {
    cluster.nodes().forEach(node -> logs.put(node.name(), folder.resolve(node.name() + ".log")));
  }

  /**
   * Returns a note for each thread that has died since the last call. Lines that differ only in
   * numbers count as one, as those of a pool's threads do.
   */
  List<String> drain() {
    var notes = new LinkedHashMap<String, String>();
    logs.forEach((node, log) ->
        unread(node, log)
            .lines()
            .filter(line -> line.contains("xception in thread") || line.contains("ncaught"))
            .flatMap(line -> REPORT.matcher(Secrets.redact(line)).results().limit(1))
            .map(found -> "A thread of " + node + " died: " + found.group())
            .forEach(note -> notes.putIfAbsent(note.replaceAll("\\d", ""), note)));
    return notes.values().stream().limit(MOST_NOTES).toList();
  }

  private String unread(String node, Path log) {
    try (var in = Files.newInputStream(log)) {
      long from = offsets.getOrDefault(node, 0L);
      long size = Files.size(log);
      offsets.put(node, size);
      in.skipNBytes(from);
      return new String(
          in.readNBytes((int) Math.max(0, Math.min(MOST_BYTES, size - from))),
          StandardCharsets.UTF_8);
    } catch (IOException noLog) {
      // Ordeal has no log of a service that it did not start.
      return "";
    }
  }
}
