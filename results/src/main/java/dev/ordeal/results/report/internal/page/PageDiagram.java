package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.internal.Diagram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the stored sequence diagram for the HTML report. */
final class PageDiagram {
  private PageDiagram() {}

  /**
   * Returns the diagram as plain data, or null if the run has none for any of these anomalies, as
   * after a recheck with another checker. A damaged file gives a diagram without rows.
   */
  static @Nullable Map<String, @Nullable Object> of(Path run, List<Anomaly> anomalies) {
    Path file = run.resolve(Diagram.FILE);
    if (anomalies.isEmpty() || run.toString().isEmpty() || !Files.exists(file)) {
      return null;
    }
    try {
      var diagram = Diagram.read(file);
      boolean isCurrent =
          anomalies.stream()
              .anyMatch(one ->
                  one.name().equals(diagram.anomaly()) && one.breaks().index() == diagram.breaks());
      return isCurrent ? diagram.plain() : null;
    } catch (CorruptRunException damaged) {
      var why = List.of("all messages, because of a damaged file: " + damaged.getMessage());
      return new Diagram(anomalies.get(0).name(), 0, List.of(), List.of(), List.of(), why).plain();
    }
  }
}
