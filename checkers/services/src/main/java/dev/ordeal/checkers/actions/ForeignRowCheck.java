package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.ForeignRow;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.RowChanges;
import dev.ordeal.checkers.actions.internal.RowChanges.Change;
import dev.ordeal.checkers.actions.internal.RowChanges.Direction;
import dev.ordeal.checkers.actions.internal.RowKind;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.ControlledChecker.Need;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the {@linkplain RowChanges foreign rows} that one observer has gained or lost since the
 * first fault, by comparing them with the control.
 *
 * <ul>
 *   <li>The control excuses a row only by one with the same id. Rows whose ids vary may be as many
 *       as in the control, and still be other ones: a lost row and a duplicate, for example.
 *   <li>A change is an anomaly if it outlasted a recovery time, and nothing like it happens without
 *       faults.
 *   <li>Anything else is undecided, until the user declares the rows.
 * </ul>
 */
final class ForeignRowCheck {
  static final String UNEXPLAINED = "unexplained-effect";
  private static final String LOST = "lost-row";

  private final ActionHistory run;
  private final Observed observer;
  private final FinalWindow end;
  private final RowChanges changes;

  /** Some rows, and the first result from which on they were added or removed. */
  private record Arrival(Op before, Op result, List<ForeignRow> rows) {}

  /** Prepares the check of an observer that has a result from before the first action. */
  ForeignRowCheck(ActionHistory run, Observed observer, FinalWindow end) {
    this.run = run;
    this.observer = observer;
    this.end = end;
    changes =
        new RowChanges(observer.declared(), run.entities(), observer.results(), run.firstFault());
  }

  /** Returns the line that declares the rows of a pattern. */
  static String declaration(String pattern) {
    return ".otherWriters(\"%s\")".formatted(pattern.replaceAll("[\\\\\"]|\\R", "*"));
  }

  /**
   * Runs the check, and returns a note if the control has excused rows. A change that lasted
   * through a check counts even if a later restart has undone it.
   */
  Optional<String> check(Findings findings, Doubts doubts) {
    if (run.firstFault() == Long.MAX_VALUE) {
      return Optional.empty();
    }
    var lasting = changes.lastingInChecks(run.history(), end);
    lasting.putAll(changes.lasting(end.start(), Long.MAX_VALUE, end));
    var latest = new LinkedHashMap<>(lasting);
    changes.in(observer.last()).keySet().forEach(change -> latest.put(change, observer.last()));
    var undecided = new LinkedHashMap<RowKind, String>();
    var excused = new LinkedHashSet<RowKind>();
    for (var entry : latest.entrySet()) {
      Change change = entry.getKey();
      var arrivals = arrivals(change, entry.getValue());
      if (arrivals.isEmpty()) {
        continue;
      }
      var control = control(change, arrivals);
      // The rows of later actions do not replace one that names an earlier action.
      boolean isReplaced =
          change.direction() == Direction.REMOVED
              && latest.containsKey(new Change(Direction.ADDED, change.form()))
              && rows(arrivals).stream().allMatch(row -> row.action().isEmpty());
      var doubt =
          doubt(change, control)
              .or(() ->
                  Optional.of("other rows of that form replaced them").filter(any -> isReplaced));
      if (control.filter(one -> excuses(one, change, rows(arrivals))).isPresent()) {
        excused.add(change.form());
      } else if (doubt.isEmpty() && lasting.containsKey(change)) {
        report(change, arrivals, findings);
      } else {
        String why = doubt.orElse("the run ended before that had lasted for the recovery time");
        String copies =
            change.direction() == Direction.ADDED && repeatsSeed(rows(arrivals))
                ? "They repeat earlier rows, so a restart may have duplicated those. "
                : "";
        undecided.put(change.form(), text(change, arrivals) + ", but " + why + ". " + copies);
      }
    }
    changes
        .hiddenLosses(run.firstFault())
        .forEach((result, rows) -> hiddenLoss(result, rows, undecided));
    String name = observer.declared().name();
    undecided.values().stream()
        .findFirst()
        .ifPresent(
            text -> doubts.add(Gap.Cause.FOREIGN_ROWS, name, text + advice(undecided.keySet())));
    return Optional.of(
            ("The rows of no action in %s also occur in a fault-free control. To skip that run,"
                    + " add %s.")
                .formatted(name, line(excused)))
        .filter(any -> !excused.isEmpty());
  }

  private boolean repeatsSeed(List<ForeignRow> rows) {
    var seed = changes.rows(observer.results().get(0)).stream().map(ForeignRow::id).toList();
    return rows.stream().map(ForeignRow::id).allMatch(seed::contains);
  }

  /** A writer may replace such rows, or a view be rebuilt, so their loss is no certain anomaly. */
  private void hiddenLoss(Op result, List<ForeignRow> rows, Map<RowKind, String> undecided) {
    var earlier = observer.before(result.index());
    var loss = new Arrival(earlier.get(earlier.size() - 1), result, rows);
    var control = run.control().rows(observer, outlasting(loss));
    for (RowKind form : rows.stream().map(ForeignRow::form).distinct().toList()) {
      var change = new Change(Direction.REMOVED, form);
      if (!occursWithoutFaults(change, control)) {
        String why =
            control.isEmpty() ? run.control().whyMissing() : "it loses none without faults";
        undecided.putIfAbsent(form, text(change, List.of(loss)) + ", and " + why + ". ");
      }
    }
  }

  private static List<ForeignRow> rows(List<Arrival> arrivals) {
    return arrivals.stream().flatMap(one -> one.rows.stream()).toList();
  }

  /**
   * Returns when the rows of a result changed for good, in order. Rows that name an action are left
   * out if actions had as many of them before the first fault.
   */
  private List<Arrival> arrivals(Change change, Op last) {
    var known =
        ControlRows.perAction(change.direction() == Direction.ADDED ? changes.kept() : List.of());
    var left = beyond(known, changes.in(last).getOrDefault(change, List.of()));
    var results = observer.before(last.index() + 1);
    var arrivals = new ArrayList<Arrival>();
    for (int at = results.size() - 1; at > 0 && !left.isEmpty(); at--) {
      Budget.spend(1);
      Op before = results.get(at - 1);
      var earlier =
          before.time() < run.firstFault()
              ? List.<ForeignRow>of()
              : changes.in(before).getOrDefault(change, List.of());
      var arrived = RowChanges.without(left, at == 1 ? List.of() : earlier);
      if (!arrived.isEmpty()) {
        arrivals.add(0, new Arrival(before, results.get(at), arrived));
        left = RowChanges.without(left, arrived);
      }
    }
    return arrivals;
  }

  /** Returns the rows that remain if each action may have so many of each template. */
  private static List<ForeignRow> beyond(Map<String, Long> perAction, List<ForeignRow> rows) {
    var used = new HashMap<List<?>, Long>();
    return rows.stream()
        .filter(row ->
            row.template()
                .filter(template ->
                    used.merge(List.of(template, row.action()), 1L, Long::sum)
                        <= perAction.getOrDefault(template, 0L))
                .isEmpty())
        .toList();
  }

  /** A control must outlast the first of the rows, and all of them if it has any like them. */
  private Optional<ControlRows> control(Change change, List<Arrival> arrivals) {
    boolean isAccepted =
        run.control().isAccepted(new Symptom(anomaly(change), observer.declared().name()));
    var control =
        run.control()
            .rows(
                observer,
                isAccepted ? new Need(Duration.ZERO, Map.of()) : outlasting(arrivals.get(0)));
    return occursWithoutFaults(change, control)
        ? run.control().rows(observer, outlasting(arrivals.get(arrivals.size() - 1)))
        : control;
  }

  private static String anomaly(Change change) {
    return change.direction() == Direction.ADDED ? UNEXPLAINED : LOST;
  }

  private Need outlasting(Arrival arrival) {
    return run.outlasting(arrival.result.time(), end);
  }

  private RowKind form(String id) {
    return RowKind.of(observer.declared().name(), id);
  }

  /** Returns whether the control has each of some rows. An empty id identifies no row. */
  private boolean excuses(ControlRows control, Change change, List<ForeignRow> rows) {
    if (change.direction() == Direction.REMOVED) {
      var removed = new ArrayList<>(control.removed());
      return rows.stream()
          .allMatch(row ->
              row.template().map(removed::contains).orElseGet(() -> removed.remove(row.id())));
    }
    var early =
        RowChanges.without(changes.kept(), changes.rows(observer.results().get(0))).stream()
            .filter(row -> row.action().isEmpty() && row.form().equals(change.form()));
    var own = Stream.concat(early, beyond(control.perAction(), rows).stream()).toList();
    var others = new ArrayList<>(control.added());
    return own.isEmpty()
        || (change.form().type() != RowKind.Type.EMPTY
            && own.stream().allMatch(row -> others.remove(row.id())));
  }

  /** A form that only the control has may be one of many, as with ids of random letters. */
  private boolean occursWithoutFaults(Change change, Optional<ControlRows> control) {
    RowKind form = change.form();
    if (change.direction() == Direction.REMOVED) {
      return control.stream()
          .flatMap(one -> one.removed().stream())
          .anyMatch(id -> form(id).type() == form.type());
    }
    var last =
        changes.rows(observer.last()).stream().map(ForeignRow::form).collect(Collectors.toSet());
    return changes.isFaultFree(form)
        || control.stream()
            .flatMap(one -> Stream.concat(one.seed().stream(), one.added().stream()))
            .map(this::form)
            .anyMatch(
                one -> one.equals(form) || (one.type() == form.type() && !last.contains(one)));
  }

  /** Returns why a change that the control does not excuse may still be the application's own. */
  private Optional<String> doubt(Change change, Optional<ControlRows> control) {
    if (control.isEmpty()
        && !(change.direction() == Direction.ADDED
            && run.control().wasFreeOfForeignRows(observer))) {
      return Optional.of(run.control().whyMissing());
    }
    return Optional.of("the system has such rows without faults too, only fewer or other ones")
        .filter(any -> occursWithoutFaults(change, control));
  }

  /** Reports one anomaly for each experiment, so that each gets its own result. */
  private void report(Change change, List<Arrival> arrivals, Findings findings) {
    var byCheck = new LinkedHashMap<Long, List<Arrival>>();
    for (Arrival one : arrivals) {
      long check = run.faults().lastPassedCheck(one.result.time() - 1);
      byCheck.computeIfAbsent(check, any -> new ArrayList<>()).add(one);
    }
    byCheck.forEach((check, some) -> {
      Arrival first = some.get(0);
      findings.add(
          List.of(observer.declared().name(), check),
          new Anomaly(
              anomaly(change),
              text(change, some)
                  + ", and none in a fault-free control. "
                  + advice(Set.of(change.form())),
              ActionHistory.witness(Stream.of(first.before, first.result)),
              List.of(),
              first.result));
    });
  }

  private String text(Change change, List<Arrival> arrivals) {
    Arrival first = arrivals.get(0);
    return (change.direction() == Direction.ADDED
            ? "%s has new rows that no action explains: %s. The first appeared %s"
            : "%s lost rows that no action deleted: %s. The first vanished %s")
        .formatted(
            observer.declared().name(),
            ObservedIds.excerpt(rows(arrivals).stream().map(ForeignRow::shown).toList()),
            run.faults().during(first.before.time(), first.result.time()));
  }

  private static String advice(Set<RowKind> forms) {
    return "If the application does that by design, add " + line(forms) + " to the actions";
  }

  /** Forms that differ for every row, such as those of random letters, have no useful pattern. */
  private static String line(Set<RowKind> forms) {
    var patterns = forms.stream().map(RowKind::pattern).distinct().toList();
    return patterns.contains("*") || patterns.size() > ObservedIds.SHOWN
        ? ".otherWriters()"
        : patterns.stream().map(ForeignRowCheck::declaration).collect(Collectors.joining());
  }
}
