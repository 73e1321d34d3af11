package dev.ordeal.checkers.anomalies;

import java.util.List;

/** Renders {@link AnomalyTable} as the manual's page docs/reference/anomalies.md. */
final class AnomalyPage {
  private static final String HEAD =
      """
      # Anomalies

      This page lists the anomalies that the built-in checkers report. A failed trial prints the \
      same meaning and usual
      causes. An anomaly has one name, whichever algorithm finds it, and `assertAnomaly` matches \
      exactly that name.

      The last column lists the names used in the literature, former names, and more general \
      anomalies that this one
      refines. Only the deprecated `assertConvicted` and `Seeds.convict` accept these aliases.
      """;

  private AnomalyPage() {}

  static String text() {
    var page = new StringBuilder(HEAD);
    String topic = "";
    for (AnomalyKind kind : AnomalyTable.all()) {
      if (!kind.topic().equals(topic)) {
        topic = kind.topic();
        page.append("\n## ").append(topic).append("\n\n");
        page.append("| name | meaning | usual causes | aliases |\n|---|---|---|---|\n");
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
