package dev.ordeal.checkers.anomalies;

import java.util.List;

/** The table of anomalies as a page of the documentation. */
final class AnomalyPage {
  private static final String HEAD =
      """
      # Anomalies

      What a verdict calls an anomaly, what that means, and what usually causes it; the text of a \
      conviction has the
      same line. An anomaly has one name, whichever algorithm finds it. `assertAnomaly` and \
      `Seeds` take the names of the
      last column as well: those of the literature, and coarser ones that fit a witness before \
      its cause is known.
      """;

  private AnomalyPage() {}

  static String text() {
    var page = new StringBuilder(HEAD);
    String topic = "";
    for (AnomalyKind kind : AnomalyTable.all()) {
      if (!kind.topic().equals(topic)) {
        topic = kind.topic();
        page.append("\n## ").append(topic).append("\n\n");
        page.append("| name | meaning | usual causes | also found as |\n|---|---|---|---|\n");
      }
      page.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(kind.name(), kind.meaning(), kind.causes(), others(kind)));
    }
    return page.toString();
  }

  private static String others(AnomalyKind kind) {
    var names = kind.alsoCalled().stream().map(name -> "`" + name + "`").toList();
    String others = String.join(", ", names);
    return kind.formalName().isEmpty()
        ? others
        : String.join(
            "; ",
            names.isEmpty() ? List.of(kind.formalName()) : List.of(kind.formalName(), others));
  }
}
