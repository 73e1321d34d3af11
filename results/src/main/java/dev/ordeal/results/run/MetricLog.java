package dev.ordeal.results.run;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Aggregates the metrics that nodes report in their logs. A node reports a sample with a line that
 * ends in, for example, {@code figure queue was 17} or {@code figure votes was 3 of 5 nodes}. Other
 * lines are ignored, and only the first {@value #MAX_METRICS} distinct metrics are kept. Samples
 * with the same name but different totals, such as {@code of 5 nodes} and {@code of 3 nodes}, count
 * as different metrics.
 */
final class MetricLog {
  /** The maximum number of distinct metrics. */
  static final int MAX_METRICS = 64;

  private static final Pattern LINE =
      Pattern.compile(
          "(?:^|.*\\s)figure ([A-Za-z0-9_./:+-]{1,40}) was (\\d{1,12}(?:\\.\\d{1,9})?)"
              + "(?: of (\\d{1,12}(?: [a-z-]{1,20})?))?");

  private final Map<String, Map<String, DoubleSummaryStatistics>> found = new TreeMap<>();
  private int metrics;

  void take(String line) {
    if (!line.contains("figure ")) {
      return;
    }
    Matcher metric = LINE.matcher(line.stripTrailing());
    if (metric.matches()) {
      String whole = metric.group(3) == null ? "" : metric.group(3);
      var known = found.getOrDefault(metric.group(1), Map.of()).containsKey(whole);
      if (known || metrics < MAX_METRICS) {
        metrics += known ? 0 : 1;
        found
            .computeIfAbsent(metric.group(1), first -> new TreeMap<>())
            .computeIfAbsent(whole, first -> new DoubleSummaryStatistics())
            .accept(Double.parseDouble(metric.group(2)));
      }
    }
  }

  /** Returns the metrics, sorted by name. */
  List<Figure> metrics() {
    var summed = new ArrayList<Figure>();
    found.forEach((name, wholes) ->
        wholes.forEach((whole, all) ->
            summed.add(
                new Figure(
                    name, whole, all.getCount(), all.getMin(), all.getAverage(), all.getMax()))));
    return List.copyOf(summed);
  }
}
