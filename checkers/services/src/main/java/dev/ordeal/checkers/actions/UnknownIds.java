package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Entities;
import dev.ordeal.checkers.actions.internal.Entity;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.RowKind;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the generated ids that no client has learnt belong to the run's actions. They may
 * be another writer's if the system has such ids even without faults.
 */
record UnknownIds(ActionHistory run, FinalWindow end, String flow) {
  /** Returns how many more such ids a result has than the requests until then can have caused. */
  private static long surplus(ActionHistory run, Observed observer, Op result) {
    String flow = run.entities().flow(observer.declared());
    long requests =
        run.attempts().stream()
            .filter(one -> one.kind().equals(flow) && one.invocation().index() < result.index())
            .filter(Attempt::mayHaveUnknownId)
            .count();
    return Math.max(0, ids(run, observer, result).size() - requests);
  }

  /** Returns the ids of a result that belong to no known action. */
  static List<Object> ids(ActionHistory run, Observed observer, Op result) {
    return observer.counts(result).keySet().stream()
        .filter(id -> run.entities().anonymous(id).isPresent())
        .toList();
  }

  /** Returns the cause and the fix if the flow has another writer. */
  Optional<Gap> otherWriter() {
    return run.observers().stream()
        .filter(one -> !one.declared().rule().isInvariant() && !one.results().isEmpty())
        .filter(one -> run.entities().flow(one.declared()).equals(flow))
        .filter(one -> !ids(run, one, one.last()).isEmpty() && occurWithoutFaults(one))
        .findFirst()
        .map(this::gap);
  }

  private boolean occurWithoutFaults(Observed observer) {
    var early = observer.results().stream().filter(one -> one.time() < run.firstFault()).toList();
    boolean hasFaults = run.firstFault() != Long.MAX_VALUE;
    if ((!hasFaults && run.entities().isCounted(flow))
        || (!early.isEmpty() && surplus(run, observer, early.get(early.size() - 1)) > 0)) {
      return true;
    }
    return hasFaults
        && run.control()
            .rows(observer, run.outlasting(end.start(), end))
            // A count cannot tell a duplicate from the seed data of a restart.
            .filter(control ->
                control.unknown() > 0
                    || (run.entities().isCounted(flow) && !control.seed().isEmpty()))
            .isPresent();
  }

  private Gap gap(Observed observer) {
    String name = observer.declared().name();
    var ids = ids(run, observer, observer.last());
    Object example = ((Entities.Unmatched) ids.get(0)).id();
    String fix =
        run.entities().isCounted(flow)
            ? matchedBy()
            : "Make matchedBy(...) return their rows too, or add "
                + ForeignRowCheck.declaration(RowKind.of(name, example.toString()).pattern());
    return Gap.of(
        Gap.Cause.OBSERVER_MISMATCH,
        name,
        ("%s has ids that no response had: %s. They may be another writer's, because it has such"
                + " rows even without faults. %s")
            .formatted(name, ObservedIds.excerpt(ids), fix));
  }

  /** Returns the finding for entities that only a count could attribute to the actions. */
  Gap unmatched(List<Entity> entities) {
    return Gap.of(
        Gap.Cause.UNMATCHED_IDS,
        flow,
        ("no response to %s had the ids %s, so each may be of an indeterminate action or a"
                + " duplicate. %s")
            .formatted(
                flow,
                ObservedIds.excerpt(entities.stream().map(Entity::id).toList()),
                matchedBy()));
  }

  private static String matchedBy() {
    return "Send the action's id in a field, and add .matchedBy(...) with the generated id and that"
        + " field, such as sql.rows(\"select id, title from notes\") or list.fields(\"id\","
        + " \"title\")";
  }
}
