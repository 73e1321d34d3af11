package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.PointTable;
import dev.ordeal.results.report.internal.ValueText;
import java.util.Map;

/** The lines of a verdict about the points of JVM nodes. */
public final class PointText {
  private static final int WIDTH = 200;

  private static final Map<String, String> NOUNS =
      Map.of(
          "kill",
          "crash",
          "power-loss",
          "power loss",
          "fail-call",
          "exception",
          "delay-call",
          "delay");

  private PointText() {}

  /** Returns how many points a sweep exercised, and lists the others. */
  public static String coverage(FaultTimeline timeline) {
    return PointTable.of(timeline)
        .map(table -> {
          var others =
              table.unexercised().stream().map(point -> ValueText.escape(point, WIDTH)).toList();
          return table.summary()
              + (others.isEmpty() ? "" : "; not exercised: " + String.join(", ", others));
        })
        .orElse("");
  }

  /** Returns what a fault is at a point, such as "crash" for a kill. */
  public static String noun(AppliedFault fault) {
    return NOUNS.getOrDefault(fault.kind(), fault.kind());
  }
}
