package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.history.Op;
import java.util.Collections;
import java.util.Optional;

/** Finds the reasons why an observer cannot show whether the deletes of its flow work. */
record DeleteTrust(ActionHistory run, Observed observer) {
  /** Returns the cause and the fix, if there is such a reason. */
  Optional<String> problem() {
    String flow = run.entities().flow(observer.declared());
    return run.flows().isDeletable(flow)
        ? ambiguousIds(flow).or(this::neverDeletes)
        : Optional.empty();
  }

  private Optional<String> ambiguousIds(String flow) {
    Flows flows = run.flows();
    var reused = run.entities().reusedIds(flow);
    var steps = flows.from(flow).stream().skip(1).map(flows::kind).toList();
    String problem =
        "the server reuses the ids of deleted entities, such as "
            + ObservedIds.excerpt(reused)
            + ", so ";
    if (reused.isEmpty()) {
      return Optional.empty();
    } else if (run.entities().unidentified(flow).most() > 0) {
      return Optional.of(
          problem + "a new entity may look like an undeleted one. Add matchedBy(...)");
    } else if (steps.stream()
        .anyMatch(one -> one.isIdempotent() || flows.next(one.after()).size() > 1)) {
      return Optional.of(
          problem
              + "a repeated or competing step may reach another entity. Use then(...) without"
              + " idempotent()");
    }
    boolean isKept =
        steps.stream().noneMatch(one -> flows.removes(one.name(), observer.declared()));
    return Optional.of(
            problem
                + observer.declared().name()
                + " cannot tell them apart. Make it return the ids of the actions")
        .filter(any ->
            isKept
                && !Collections.disjoint(
                    ObservedIds.counts(observer.last().value()).keySet(), reused));
  }

  /** One remaining entity is no pattern, and one that came back was deleted. */
  private Optional<String> neverDeletes() {
    var declared = observer.declared();
    long passed = run.lastPassedCheck();
    var deletes =
        run.entities().all().stream()
            .flatMap(one -> run.entities().deletion(declared, one.id()).stream())
            .filter(one -> one.outcome() == Op.Type.OK)
            .toList();
    boolean isKept =
        deletes.size() > 1
            && deletes.stream()
                .allMatch(one ->
                    one.last().time() > passed
                        && observer.counts(observer.last()).containsKey(one.id()))
            && deletes.stream().noneMatch(this::wasAbsent);
    return Optional.of(
            ("the observer %s still has every deleted entity. If that is intended, declare the"
                    + " effect permanent(), or filter out the rows that are marked as deleted")
                .formatted(declared.name()))
        .filter(any -> isKept);
  }

  /** Returns whether a result lacked a deleted entity that an earlier one had. */
  private boolean wasAbsent(Action delete) {
    return observer.results().stream()
        .map(result -> observer.counts(result).containsKey(delete.id()))
        .dropWhile(isPresent -> !isPresent)
        .anyMatch(isPresent -> !isPresent);
  }
}
