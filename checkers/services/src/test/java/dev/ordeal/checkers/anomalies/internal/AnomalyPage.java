package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.internal.catalogue.AnomalyCatalogue;
import dev.ordeal.checkers.internal.catalogue.SharedFix;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders {@link AnomalyTable} as the manual's page docs/reference/anomalies.md. */
final class AnomalyPage {
  private static final String HEAD =
      """
      # Anomalies

      This page lists the anomalies that the built-in checkers report, with their usual causes \
      and fixes. `ordeal explain NAME` prints the entry of one anomaly.
      A fix that applies to several anomalies links to its explanation under [Shared \
      fixes](#shared-fixes), at the end of this page.

      A name that is not listed here comes from your own model or checker. Search your test code \
      for that name, and check that the condition under which it is reported is right.
      If it is, use the fix of the anomaly whose meaning matches the verdict's witness. For \
      example, suppose that a read misses an acknowledged write.
      If later reads in the history return that write, see `stale-read`. If none does, see \
      `lost-update` if the write overlapped another one, and otherwise `lost-write`.

      An anomaly may also be intended. If your system does not claim the guarantee, [check a \
      weaker one](../writing/workloads.md#choose-the-guarantee).
      If you cannot fix the bug yet, [accept it](../writing/tolerating.md#accept-a-known-bug).

      The column *aliases* has the names from the literature and from other tools, and former or \
      more general names. Codes such as G1a and P4 are those of
      Adya and of Berenson et al. The aliases only help you to find an anomaly. In \
      `assertAnomaly`, use the name that the verdict prints.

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
      """;

  private static final String TRANSACTIONS = "Transactions and ordering";

  /** Follows the table of {@link #TRANSACTIONS}. */
  private static final String EXAMPLES =
      """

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
    AnomalyTable.all().stream()
        .collect(Collectors.groupingBy(AnomalyKind::topic, LinkedHashMap::new, Collectors.toList()))
        .forEach((topic, kinds) -> {
          page.append("\n## ").append(topic).append("\n\n");
          page.append("| name | meaning | usual causes | usual fix | aliases |\n");
          page.append("|---|---|---|---|---|\n");
          kinds.forEach(kind -> page.append(row(kind)));
          page.append(topic.equals(TRANSACTIONS) ? EXAMPLES : "");
        });
    page.append("\n## Shared fixes\n");
    SharedFix.ALL.forEach(
        fix -> page.append("\n### %s\n\n%s\n".formatted(fix.title(), fix.text())));
    return page.toString();
  }

  private static String row(AnomalyKind kind) {
    String fix = SharedFix.replaceIn(AnomalyCatalogue.fixOf(kind.name()), AnomalyPage::link);
    return "| `%s` | %s | %s | %s | %s |\n"
        .formatted(kind.name(), kind.meaning(), kind.causes(), fix, others(kind));
  }

  private static String link(String words, SharedFix fix) {
    String anchor = fix.title().toLowerCase(Locale.ROOT).replace("'", "").replace(' ', '-');
    return "[%s](#%s)".formatted(words, anchor);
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
