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
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * The rows of a run that belong to no action. Public only so that a list of experiments can compare
 * its sessions.
 *
 * @param seed how many of each kind existed before the first action
 * @param last how many existed at the end
 * @param unexplained the kinds that this run does not show to be the application's own
 * @param latest when the last of those appeared
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public record ForeignRows(
    Map<RowKind, Long> seed, Map<RowKind, Long> last, Set<RowKind> unexplained, Duration latest) {
  /** The name of the anomaly. */
  public static final String ANOMALY = "unexplained-effect";

  /** Reads a history. One without observers or a final phase has no rows. */
  public static ForeignRows in(History history) {
    var run = new ActionHistory(history);
    var end = run.polled().filter(any -> run.objection().isEmpty());
    var seed = new HashMap<RowKind, Long>();
    var last = new HashMap<RowKind, Long>();
    var unexplained = new HashSet<RowKind>();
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
      for (var found : rows.in(observer.results(), history)) {
        unexplained.addAll(rows.kinds(found.rows()).keySet());
        latest = Math.max(latest, found.last().result().time());
      }
    }
    return new ForeignRows(seed, last, unexplained, Duration.ofNanos(latest));
  }

  /**
   * Returns the kinds of which this run ends with more rows than another began with. Random seed
   * data does not count.
   */
  public Set<RowKind> beyondSeedOf(ForeignRows other) {
    return last.keySet().stream()
        .filter(kind -> last.getOrDefault(kind, 0L) > other.seed.getOrDefault(kind, 0L))
        .filter(kind -> !seed.containsKey(kind) || other.unexplained.contains(kind))
        .collect(Collectors.toSet());
  }
}
