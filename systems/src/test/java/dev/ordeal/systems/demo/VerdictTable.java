package dev.ordeal.systems.demo;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Renders the table with which the build ends. */
final class VerdictTable {
  private static final String ROW = "%-22s %-11s %-20s %-8s %s%n";

  private VerdictTable() {}

  /** Returns one row for each result, with the path of its report relative to {@code root}. */
  static String of(List<Result> results, String backend, Path root) {
    var table =
        new StringBuilder(
            ROW.formatted("system", "backend", "confirmed faults", "verdict", "report"));
    for (Result result : results.stream().sorted(Comparator.comparing(Result::scenario)).toList()) {
      Path report = result.report().toAbsolutePath();
      table.append(
          ROW.formatted(
              result.title(),
              backend,
              String.join(" ", result.confirmedFaults()),
              result.run().outcome(),
              report.startsWith(root) ? root.relativize(report) : report));
    }
    return table.toString();
  }
}
