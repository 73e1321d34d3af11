package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.ForeignRow;
import dev.ordeal.checkers.actions.internal.RowChanges;
import dev.ordeal.checkers.actions.internal.RowKind;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * The rows of a run that belong to no action.
 *
 * @param seed how many of each kind existed before the first action
 * @param last how many existed at the end
 * @param recurring the general kinds whose rows kept coming
 * @param unexplained how many appeared after the first fault
 * @param latest when the last of those was seen
 * @deprecated Ordeal no longer uses this type: the checker compares a run with its control
 * @hidden
 */
@Deprecated
@API(status = API.Status.INTERNAL)
public record ForeignRows(
    Map<RowKind, Long> seed,
    Map<RowKind, Long> last,
    Set<RowKind> recurring,
    Map<RowKind, Long> unexplained,
    Duration latest) {
  /** The name of the anomaly. */
  public static final String ANOMALY = ForeignRowCheck.UNEXPLAINED;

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
      Declaration declared = observer.declared();
      if (end.isEmpty() || declared.rule().isInvariant() || run.baseline(observer).isEmpty()) {
        continue;
      }
      var changes = new RowChanges(declared, run.entities(), observer.results(), run.firstFault());
      var added = RowChanges.without(changes.rows(observer.last()), changes.kept());
      count(changes.rows(observer.results().get(0)), seed);
      count(changes.rows(observer.last()), last);
      count(added, unexplained);
      ControlRows.of(run, observer, end.get())
          .recurring()
          .forEach(id -> recurring.add(RowKind.of(declared.name(), id).general()));
      latest = Math.max(latest, added.isEmpty() ? 0 : observer.last().time());
    }
    return new ForeignRows(seed, last, recurring, unexplained, Duration.ofNanos(latest));
  }

  private static void count(List<ForeignRow> rows, Map<RowKind, Long> counts) {
    rows.forEach(row -> counts.merge(row.form(), 1L, Long::sum));
  }

  /** Returns the rows of one observer and type that this run ends with, beyond some others. */
  public Map<RowKind, Long> beyond(Map<RowKind, Long> others, RowKind type) {
    var more = new HashMap<>(last);
    more.replaceAll((kind, count) -> count - others.getOrDefault(kind, 0L));
    more.entrySet().removeIf(one -> one.getValue() <= 0 || !one.getKey().general().equals(type));
    return more;
  }
}
