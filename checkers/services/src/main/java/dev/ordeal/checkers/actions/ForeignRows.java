package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.RowKind;
import dev.ordeal.checkers.actions.internal.UnexplainedRows;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * The rows of a run that belong to no action. Public only so that a list of experiments can compare
 * its sessions.
 *
 * @param seed how many of each kind existed before the first action
 * @param last how many existed at the end
 * @param recurring the general kinds whose rows kept coming
 * @param unexplained how many this run does not show to be the application's own
 * @param latest when the last of those appeared
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public record ForeignRows(
    Map<RowKind, Long> seed,
    Map<RowKind, Long> last,
    Set<RowKind> recurring,
    Map<RowKind, Long> unexplained,
    Duration latest) {
  /** The name of the anomaly. */
  public static final String ANOMALY = "unexplained-effect";

  /** Reads a history. One without observers or a final phase has no rows. */
  public static ForeignRows in(History history) {
    var run = new ActionHistory(history);
    var end = run.polled().filter(any -> run.objection().isEmpty());
    var seed = new HashMap<RowKind, Long>();
    var last = new HashMap<RowKind, Long>();
    var recurring = new HashSet<RowKind>();
    var unexplained = new HashMap<RowKind, Long>();
    long latest = 0;
    for (Observed observer : run.observers()) {
      if (end.isEmpty()
          || observer.declared().rule().isInvariant()
          || run.baseline(observer).isEmpty()) {
        continue;
      }
      Op first = run.baseline(observer).get(0);
      var rows = new UnexplainedRows(observer.declared(), run.entities(), first, end.get());
      seed.putAll(rows.kinds(ObservedIds.items(first.value())));
      last.putAll(rows.kinds(ObservedIds.items(observer.last().value())));
      last.keySet().stream()
          .map(RowKind::general)
          .distinct()
          .filter(type -> rows.keepComing(type, observer.results()))
          .forEach(recurring::add);
      for (var found : rows.in(observer.results(), history)) {
        unexplained.putAll(rows.kinds(found.rows()));
        latest = Math.max(latest, found.last().result().time());
      }
    }
    return new ForeignRows(seed, last, recurring, unexplained, Duration.ofNanos(latest));
  }

  /** Returns the rows of one observer and type that this run ends with, beyond some others. */
  public Map<RowKind, Long> beyond(Map<RowKind, Long> others, RowKind type) {
    var more = new HashMap<>(last);
    more.replaceAll((kind, count) -> count - others.getOrDefault(kind, 0L));
    more.entrySet().removeIf(one -> one.getValue() <= 0 || !one.getKey().general().equals(type));
    return more;
  }
}
