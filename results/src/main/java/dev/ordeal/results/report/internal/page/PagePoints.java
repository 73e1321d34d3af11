package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.events.RunEvent.FoundPoint;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.PointTable;
import dev.ordeal.checkers.internal.timeline.PointTable.Row;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.text.PointText;
import dev.ordeal.results.report.internal.text.Suspect;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Converts the points of a sweep to data for the HTML report. */
final class PagePoints {
  private static final int WIDTH = 300;
  private static final String AT = " at ";

  private PagePoints() {}

  /** Returns the points, with the suspect of the first anomaly first; empty without a sweep. */
  static Optional<Map<String, Object>> of(FaultTimeline timeline, List<Anomaly> anomalies) {
    Optional<Suspect> suspect =
        anomalies.stream().findFirst().flatMap(first -> Suspect.of(timeline, first));
    Function<AppliedFault, String> blame =
        fault -> suspect.filter(one -> one.faults().contains(fault)).map(Suspect::label).orElse("");
    return PointTable.of(timeline)
        .map(table ->
            Map.of(
                "summary",
                table.summary(),
                "brokenHooks",
                table.brokenHooks().stream().map(PagePoints::text).toList(),
                "rows",
                table.rows().stream()
                    .sorted(
                        Comparator.comparing((Row row) ->
                            row.faults().stream().map(blame).allMatch(String::isEmpty)))
                    .map(row -> row(row, timeline.faults(), blame))
                    .toList()));
  }

  private static Map<String, Object> row(
      Row row, List<AppliedFault> all, Function<AppliedFault, String> blame) {
    FoundPoint found = row.found();
    return Map.of(
        "point",
        text(found.point()),
        "node",
        text(found.node()),
        "isAtStart",
        found.isAtStart(),
        "faults",
        row.faults().stream()
            .map(fault ->
                Map.of(
                    "at",
                    all.indexOf(fault),
                    "name",
                    text(PointText.noun(fault)),
                    "blame",
                    blame.apply(fault)))
            .toList(),
        "stack",
        // The agent records an unknown line as -1.
        found.stack().stream().map(frame -> text(frame.replace(":-1)", ")"))).toList(),
        "site",
        site(found));
  }

  /** Returns the position of the frame that the point's name refers to, or -1. */
  private static int site(FoundPoint found) {
    String point = found.point().replaceFirst(" (with|via) .*", "");
    int at = point.indexOf(AT);
    String place = at < 0 ? "" : "(" + point.substring(at + AT.length());
    String method = point.substring(point.indexOf(' ') + 1) + "(";
    return IntStream.range(0, found.stack().size())
        .filter(i -> {
          String frame = found.stack().get(i);
          return at < 0
              ? frame.startsWith(method)
              : frame.endsWith(place + ")") || frame.contains(place + ":");
        })
        .findFirst()
        .orElse(-1);
  }

  private static String text(String text) {
    return ValueText.escape(text, WIDTH);
  }
}
