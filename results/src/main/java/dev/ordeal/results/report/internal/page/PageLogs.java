package dev.ordeal.results.report.internal.page;

import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.internal.NodeLines;
import dev.ordeal.results.run.internal.NodeLines.Line;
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
 * Converts node logs to data for the HTML report. If a log is long, only the lines closest to the
 * given times are kept.
 */
final class PageLogs {
  private static final int MOST = 300;
  private static final int MOST_ELSEWHERE = 30;
  private static final int WORDS = 1_000;

  private PageLogs() {}

  /**
   * Returns the log lines of each node with their times.
   *
   * @param began the wall-clock time at which the history's clock started, if known
   * @param moments the times of interest, in nanoseconds; the first gets the most lines
   * @param roles receives every line
   */
  static Map<String, @Nullable Object> of(
      Path run, List<String> nodes, Optional<Instant> began, List<Long> moments, PageRoles roles) {
    var data = new LinkedHashMap<String, @Nullable Object>();
    for (String node : nodes) {
      List<PriorityQueue<Line>> nearest = moments.stream().map(PageLogs::farthestFirst).toList();
      NodeLines.read(
          run,
          List.of(node),
          began,
          ThreadDumps.without((any, line) -> {
            roles.readLogLine(node, line.nanos(), line.text());
            for (int i = 0; i < nearest.size(); i++) {
              PriorityQueue<Line> lines = nearest.get(i);
              lines.add(line);
              if (lines.size() > (i == 0 ? MOST : MOST_ELSEWHERE)) {
                lines.remove();
              }
            }
          }));
      List<Line> kept = nearest.stream().flatMap(lines -> lines.stream()).distinct().toList();
      if (!kept.isEmpty()) {
        data.put(node, plain(kept));
      }
    }
    return data;
  }

  /** Of lines with the same time, the first are kept: a stack trace begins with its message. */
  private static PriorityQueue<Line> farthestFirst(long moment) {
    Comparator<Line> byDistance = Comparator.comparingLong(line -> Math.abs(line.nanos() - moment));
    return new PriorityQueue<>(byDistance.thenComparingLong(Line::number).reversed());
  }

  private static List<List<Object>> plain(List<Line> lines) {
    var sorted = new ArrayList<>(lines);
    sorted.sort(Comparator.comparingLong(Line::nanos).thenComparingLong(Line::number));
    return sorted.stream()
        .map(line ->
            List.<Object>of(PageOps.micros(line.nanos()), ValueText.message(line.text(), WORDS)))
        .toList();
  }
}
