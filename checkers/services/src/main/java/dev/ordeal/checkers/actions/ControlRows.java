package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.ForeignRow;
import dev.ordeal.checkers.actions.internal.RowChanges;
import dev.ordeal.checkers.actions.internal.RowKind;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one observer showed in the control.
 *
 * @param shown how many acknowledged actions it had at the end, or 0 if it failed its {@link
 *     Calibration}
 * @param unknown how many generated ids it had that belong to no known action
 * @param seed the ids of its foreign rows before the first action, one of each form
 * @param added the ids of the foreign rows that it had gained at the end
 * @param removed the ids of the foreign rows that it lost at any time, or once their template
 * @param recurring the ids of added rows whose form kept coming, one of each form
 * @param perAction for each {@linkplain ForeignRow#template template}, the most rows of one action
 */
record ControlRows(
    long shown,
    long unknown,
    List<String> seed,
    List<String> added,
    List<String> removed,
    List<String> recurring,
    Map<String, Long> perAction) {
  /** Summarizes an observer that has a result from before the first action of a control. */
  static ControlRows of(ActionHistory control, Observed observer, FinalWindow end) {
    var changes = new RowChanges(observer.declared(), control.entities(), observer.results(), 0);
    var last = changes.rows(observer.last());
    var added = RowChanges.without(last, changes.kept());
    var removed = new ArrayList<String>();
    var firstArrivals = new HashMap<RowKind, Long>();
    var recurring = new LinkedHashMap<RowKind, String>();
    var before = changes.kept();
    for (Op result : observer.results()) {
      var now = changes.rows(result);
      for (ForeignRow row : changes.vanished(before, now)) {
        if (row.template().filter(removed::contains).isEmpty()) {
          removed.add(row.template().orElse(row.id()));
        }
      }
      for (ForeignRow row : RowChanges.without(now, before)) {
        if (firstArrivals.computeIfAbsent(row.form(), any -> result.time()) + end.stability()
            < result.time()) {
          recurring.putIfAbsent(row.form(), row.id());
        }
      }
      before = now;
    }
    var seed = new LinkedHashMap<RowKind, String>();
    changes.kept().forEach(row -> seed.putIfAbsent(row.form(), row.id()));
    return new ControlRows(
        new Calibration(control, observer, end).shown(),
        UnknownIds.ids(control, observer, observer.last()).size(),
        List.copyOf(seed.values()),
        added.stream().filter(row -> row.action().isEmpty()).map(ForeignRow::id).toList(),
        removed,
        List.copyOf(recurring.values()),
        perAction(last));
  }

  /** Returns the most rows that one action has of each template. */
  static Map<String, Long> perAction(List<ForeignRow> rows) {
    var counts = new HashMap<List<?>, Long>();
    var most = new TreeMap<String, Long>();
    for (ForeignRow row : rows) {
      row.template()
          .ifPresent(template ->
              most.merge(
                  template,
                  counts.merge(List.of(template, row.action()), 1L, Long::sum),
                  Math::max));
    }
    return most;
  }

  static ControlRows read(PlainFields fields) {
    return new ControlRows(
        fields.number("shown"),
        fields.number("unknown"),
        fields.texts("seed"),
        fields.texts("added"),
        fields.texts("removed"),
        fields.texts("recurring"),
        fields.entries("per-action", PlainFields::number));
  }

  /** Returns the stored form. */
  Map<String, Object> plain() {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("shown", shown);
    fields.put("unknown", unknown);
    fields.put("seed", seed);
    fields.put("added", added);
    fields.put("removed", removed);
    fields.put("recurring", recurring);
    fields.put("per-action", perAction);
    fields.values().removeIf(value -> value.equals(List.of()) || value.equals(Map.of()));
    return fields;
  }
}
