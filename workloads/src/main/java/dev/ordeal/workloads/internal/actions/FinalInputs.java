package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Supplies the inputs of the final phase. A root gets a new id. A step gets an entity of that phase
 * on which neither it nor a competitor was tried, and which may have to be prepared first.
 *
 * @param ready the unused entities, by the kind that was last acknowledged for them
 */
record FinalInputs(Flows flows, IdSequence ids, Map<String, List<Object>> ready) {
  /** An invocation, and the remaining inputs. */
  record Taken(Op op, FinalInputs rest) {}

  /** Continues the ids of a history, and skips those in the latest result of each observer. */
  static FinalInputs after(History history, Flows flows) {
    long last = 0;
    var existing = new HashSet<Object>();
    var observed = new HashSet<String>();
    for (int at = history.size() - 1; at >= 0; at--) {
      String f = history.f(at);
      if (history.type(at) == Op.Type.OK && Observers.isObservation(f) && observed.add(f)) {
        ObservedIds.items(history.value(at)).stream()
            .filter(Long.class::isInstance)
            .forEach(existing::add);
      } else if (history.type(at) == Op.Type.INVOKE
          && Observers.isLoad(history, at)
          && flows.kind(f).isRoot()
          && history.value(at) instanceof Long id) {
        last = Math.max(last, id);
      }
    }
    return new FinalInputs(flows, IdSequence.after(last, existing), Map.of());
  }

  /** Returns an action of a kind, or else the earlier action that it needs first. */
  Taken take(String name) {
    Flows.Kind kind = flows.kind(name);
    if (kind.isRoot()) {
      return new Taken(Op.invoke(name, ids.next()), new FinalInputs(flows, ids.rest(), ready));
    }
    List<Object> entities = ready.getOrDefault(kind.after(), List.of());
    return entities.isEmpty()
        ? take(kind.after())
        : new Taken(
            Op.invoke(name, entities.get(0)),
            with(kind.after(), entities.subList(1, entities.size())));
  }

  /** Returns a copy with the entity of an acknowledged action, if steps can follow that. */
  FinalInputs after(Attempt attempt) {
    String kind = attempt.kind();
    Optional<Object> entity =
        flows.kind(kind).generatesId()
            ? attempt.generatedId()
            : Optional.ofNullable(attempt.invocation().value());
    if (attempt.outcome() != Op.Type.OK || flows.next(kind).isEmpty()) {
      return this;
    }
    return with(
        kind,
        Stream.concat(ready.getOrDefault(kind, List.of()).stream(), entity.stream()).toList());
  }

  private FinalInputs with(String kind, List<Object> entities) {
    var changed = new HashMap<>(ready);
    changed.put(kind, entities);
    return new FinalInputs(flows, ids, changed);
  }
}
