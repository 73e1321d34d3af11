package dev.ordeal.results.report;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.timeline.internal.shared.PointTable;
import dev.ordeal.results.internal.shared.ShellSyntax;
import java.util.Map;
import java.util.Optional;

/** The lines of a verdict about the points of JVM nodes. */
final class PointText {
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
  static String coverage(FaultTimeline timeline) {
    return PointTable.of(timeline)
        .map(
            table -> {
              var others =
                  table.unexercised().stream()
                      .map(point -> ValueText.escape(point, WIDTH))
                      .toList();
              return table.summary()
                  + (others.isEmpty() ? "" : "; not exercised: " + String.join(", ", others));
            })
        .orElse("");
  }

  /** Returns, for example, "crash after Connection.commit at Orders.java:57". */
  static String name(AppliedFault fault) {
    return ValueText.escape(noun(fault) + " " + fault.point().orElse(""), WIDTH);
  }

  /** Returns what a fault is at a point, such as "crash" for a kill. */
  static String noun(AppliedFault fault) {
    return NOUNS.getOrDefault(fault.kind(), fault.kind());
  }

  /** Returns the option that injects only the culprit, which confirms it if the anomaly recurs. */
  static Optional<String> confirmation(FaultTimeline timeline, Anomaly anomaly) {
    return Culprit.of(timeline, anomaly)
        .map(culprit -> "when 20 ok *: " + plan(timeline, culprit.fault()))
        .map(plan -> ShellSyntax.local().property("ordeal.plan", plan));
  }

  private static String plan(FaultTimeline timeline, AppliedFault fault) {
    String point = fault.point().orElse("");
    String triggered = "when all reaches \"%s\": %s it".formatted(point, fault.kind());
    boolean isAtStart =
        PointTable.of(timeline).stream()
            .flatMap(table -> table.rows().stream())
            .anyMatch(row -> row.found().isAtStart() && row.found().point().equals(point));
    if (isAtStart) {
      return "timeline [ at 0 s, %s, for 1 s at 0 s: %s %s, for 100 ms ]"
          .formatted(triggered, fault.kind(), String.join(",", fault.targets().nodes()));
    }
    boolean isDelay = fault.kind().equals("delay-call");
    return triggered + ", once for " + (isDelay ? PointTable.DELAY.toSeconds() : 1) + " s";
  }

  static String culpritLine(FaultTimeline timeline, Anomaly anomaly) {
    return Culprit.of(timeline, anomaly).map(PointText::line).orElse("");
  }

  private static String line(Culprit culprit) {
    AppliedFault fault = culprit.fault();
    return "%s, on %s at %s%s"
        .formatted(
            name(fault),
            ValueText.escape(String.join(", ", fault.targets().nodes()), WIDTH),
            OpLines.seconds(fault.began().time()).strip(),
            alternatives(culprit));
  }

  /** Names the next fault, which is to blame if the system works on an operation for long. */
  private static String alternatives(Culprit culprit) {
    var later =
        culprit.later().stream().filter(one -> !name(one).equals(name(culprit.fault()))).toList();
    if (later.isEmpty()) {
      return "";
    }
    String more = later.size() == 1 ? "" : ", and " + (later.size() - 1) + " more";
    return "; less likely: " + name(later.get(0)) + more;
  }
}
