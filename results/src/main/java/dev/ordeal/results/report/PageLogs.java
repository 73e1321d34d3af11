package dev.ordeal.results.report;

import dev.ordeal.results.run.NodeLines;
import dev.ordeal.results.run.NodeLines.Line;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Converts node logs to data for the HTML report. If a log is long, only the lines closest to a
 * given time are kept.
 */
final class PageLogs {
  private static final int MOST = 300;
  private static final int WORDS = 1_000;

  private PageLogs() {}

  /**
   * Returns the log lines of each node with their times.
   *
   * @param began the wall-clock time at which the history's clock started, if known
   * @param moment the time of interest, in nanoseconds
   * @param roles receives every line
   */
  static Map<String, @Nullable Object> of(
      Path run, List<String> nodes, Optional<Instant> began, long moment, PageRoles roles) {
    var nearest = new LinkedHashMap<String, PriorityQueue<Line>>();
    Comparator<Line> byDistance = Comparator.comparing(line -> Math.abs(line.nanos() - moment));
    NodeLines.read(
        run,
        nodes,
        began,
        (node, line) -> {
          roles.said(node, line.nanos(), line.text());
          var lines =
              nearest.computeIfAbsent(node, any -> new PriorityQueue<>(byDistance.reversed()));
          lines.add(line);
          if (lines.size() > MOST) {
            lines.remove();
          }
        });
    var data = new LinkedHashMap<String, @Nullable Object>();
    nearest.forEach((node, lines) -> data.put(node, plain(lines)));
    return data;
  }

  private static List<List<Object>> plain(PriorityQueue<Line> lines) {
    var sorted = new ArrayList<>(lines);
    sorted.sort(Comparator.comparing(Line::nanos).thenComparing(Line::number));
    return sorted.stream()
        .map(
            line ->
                List.<Object>of(PageOps.micros(line.nanos()), ValueText.message(line.text(), WORDS)))
        .toList();
  }
}
