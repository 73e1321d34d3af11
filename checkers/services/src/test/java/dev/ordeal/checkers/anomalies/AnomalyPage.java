package dev.ordeal.checkers.anomalies;

import java.util.List;

/** Renders {@link AnomalyTable} as the manual's page docs/reference/anomalies.md. */
final class AnomalyPage {
  private static final String HEAD =
      """
      # Anomalies

      This page lists the anomalies that the built-in checkers report. `ordeal explain NAME` \
      prints the meaning and the usual causes of one.
      Another page has the [usual fixes](../running/failures.md#usual-fixes). A name that is not \
      listed here comes from your own model or checker.

      To expect an anomaly in a test, pass its name to `assertAnomaly`. One violation may fit \
      several names: a `hung-call` is also
      `no-progress`. The verdict reports the most specific name, and may list the others as \
      `other-names`. `assertAnomaly` accepts both.

      The column *aliases* helps you to find an anomaly that you know from the literature or from \
      another tool. It also lists former and more
      general names. Codes such as G1a, P4 and A5A are those of Adya and of Berenson et al. \
      `assertAnomaly` does not match by alias.

      The tables use these terms, besides those of the [glossary](glossary.md):

      | term | meaning |
      |---|---|
      | entity, step | In a [flow](actions.md#flows), the first action creates an *entity*, such \
      as a booking. A *step*, such as `pay`, is a later request for it. |
      | to miss a write | To read a key, and get a value from before that write. |
      | real-time order | If one transaction completes before another begins, it must take effect \
      first. The anomalies `realtime-*` violate this order. |
      | session order | The transactions of one client must take effect in the order in which it \
      ran them. The anomalies `session-*` violate this order. |
      | time bound | How long an [election, a failure detector or a \
      router](built-in-workloads.md#elections-failure-detectors-and-routes) may take to react. \
      You pass it to the workload. |

      [Isolation levels](isolation.md#levels) has examples of the common anomalies of \
      transactions. The next table shows the rarer ones. T1 to T4
      are transactions, and x and y are keys. In the rows `realtime-*`, T1 completes before T2 \
      begins, and T3 overlaps both. Each of those
      anomalies has a `session-*` counterpart, in which the same client runs T1 and then T2.

      | anomaly | example |
      |---|---|
      | `realtime-read-skew` | T1 writes x, and T2 writes y. T3 reads the new y, but the old x. |
      | `realtime-write-skew` | T1 writes x, and T2 reads the old y. T3 reads the old x, and \
      writes y. So T3 must come before T1, but after T2. |
      | `realtime-circular-information-flow` | T2 writes x. T3 reads that x, and writes y. T1 \
      reads that y, although it completed before T2 began. |
      | `realtime-dirty-write` | T1 appends 1 to a list, and T2 appends 2. A later read returns \
      `[2, 1]`. |
      | `nonadjacent-skew` | T3 overwrites a write of T1, and misses one of T2. T4 overwrites a \
      write of T2, and misses one of T1. So T3 saw T1 commit first, but T4 saw T2 commit \
      first. |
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
