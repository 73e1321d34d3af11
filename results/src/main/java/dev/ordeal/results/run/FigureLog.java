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
 * lines are ignored, and only the first {@value #FIGURES} distinct metrics are kept. Samples with
 * the same name but different totals, such as {@code of 5 nodes} and {@code of 3 nodes}, count as
 * different metrics.
 */
final class FigureLog {
  /** The maximum number of distinct metrics. */
  static final int FIGURES = 64;

  private static final Pattern LINE =
      Pattern.compile(
          "(?:^|.*\\s)figure ([A-Za-z0-9_./:+-]{1,40}) was (\\d{1,12}(?:\\.\\d{1,9})?)"
              + "(?: of (\\d{1,12}(?: [a-z-]{1,20})?))?");

  private final Map<String, Map<String, DoubleSummaryStatistics>> found = new TreeMap<>();
  private int figures;

  void take(String line) {
    if (!line.contains("figure ")) {
      return;
    }
    Matcher figure = LINE.matcher(line.stripTrailing());
    if (figure.matches()) {
      String whole = figure.group(3) == null ? "" : figure.group(3);
      var known = found.getOrDefault(figure.group(1), Map.of()).containsKey(whole);
      if (known || figures < FIGURES) {
        figures += known ? 0 : 1;
        found
            .computeIfAbsent(figure.group(1), first -> new TreeMap<>())
            .computeIfAbsent(whole, first -> new DoubleSummaryStatistics())
            .accept(Double.parseDouble(figure.group(2)));
      }
    }
  }

  /** Returns the metrics, sorted by name. */
  List<Figure> figures() {
    var summed = new ArrayList<Figure>();
    found.forEach(
        (name, wholes) ->
            wholes.forEach(
                (whole, all) ->
                    summed.add(
                        new Figure(
                            name,
                            whole,
                            all.getCount(),
                            all.getMin(),
                            all.getAverage(),
                            all.getMax()))));
    return List.copyOf(summed);
  }
}
