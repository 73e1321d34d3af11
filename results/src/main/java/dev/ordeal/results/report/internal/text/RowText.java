package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.experiments.Symptom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the results of experiments, one by one or counted. */
public final class RowText {
  private static final List<Status> ORDER =
      List.of(Status.PASSED, Status.FAILED, Status.INCONCLUSIVE, Status.ACCEPTED, Status.NOT_RUN);

  private RowText() {}

  /** Returns a text such as {@code not run}. */
  public static String status(Status status) {
    return status.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns the symptoms and the detail of a result, and what it reached, unescaped; or empty. */
  public static String reason(ExperimentRow row) {
    String symptoms = row.symptoms().stream().map(Symptom::text).collect(Collectors.joining(", "));
    String why =
        symptoms + (symptoms.isEmpty() || row.detail().isEmpty() ? "" : ": ") + row.detail();
    String first = row.reached().isEmpty() ? why : why.replaceFirst("\\.$", "");
    return Stream.of(first, String.join(", ", row.reached()))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("; "));
  }

  /** Returns a text such as {@code 14 of 62 experiments}. */
  public static String coverage(List<ExperimentRow> rows) {
    var listed = rows.stream().filter(RowText::isExperiment).toList();
    if (listed.isEmpty()) {
      return "no experiments";
    }
    long run = listed.stream().filter(row -> row.status() != Status.NOT_RUN).count();
    return run + " of " + listed.size() + (listed.size() == 1 ? " experiment" : " experiments");
  }

  /** Returns a text such as {@code 13 passed, 1 failed, 48 not run}. */
  public static String counts(List<ExperimentRow> rows) {
    var parts = new ArrayList<String>();
    for (Status status : ORDER) {
      long count = rows.stream().filter(row -> isExperiment(row) && row.status() == status).count();
      if (count > 0) {
        parts.add(count + " " + status(status));
      }
    }
    rows.stream()
        .filter(row -> !isExperiment(row) && row.status() != Status.PASSED)
        .forEach(row -> parts.add(row.name() + " " + status(row.status())));
    return String.join(", ", parts);
  }

  /** Lists names one per line, and counts those beyond {@code most} lines. */
  static String names(List<String> names, int most) {
    return names.stream().limit(most).collect(Collectors.joining("\n"))
        + (names.size() > most ? " (and " + (names.size() - most) + " more)" : "");
  }

  private static boolean isExperiment(ExperimentRow row) {
    return !row.name().equals(ExperimentLog.BASELINE) && !row.name().equals(ExperimentLog.SEQUENCE);
  }
}
