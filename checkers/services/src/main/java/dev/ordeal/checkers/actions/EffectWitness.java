package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.EffectRules.Effect;
import dev.ordeal.checkers.actions.internal.EffectRules.Kind;
import dev.ordeal.checkers.actions.internal.EffectRules.Violation;
import dev.ordeal.checkers.actions.internal.Entity;
import dev.ordeal.checkers.actions.internal.FlowRules;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names and explains a wrong effect on one entity.
 *
 * @param stall the description of the stall that explains it, if there is one
 */
record EffectWitness(
    ActionHistory run,
    Entity entity,
    FlowRules rules,
    Violation violation,
    Optional<String> stall) {

  /** Returns the anomaly of a counted flow that has more entities than its actions can create. */
  static Anomaly surplus(ActionHistory run, String flow, List<Entity> anonymous, FlowRules rules) {
    String because =
        ("%d entities have ids that no response to %s had, but only %d of those actions can have"
                + " created one: %s. An action failed but took effect, or took effect twice;"
                + " matchedBy(...) shows which")
            .formatted(
                anonymous.size(),
                flow,
                run.entities().unidentified(flow).most(),
                ObservedIds.excerpt(anonymous.stream().map(Entity::id).toList()));
    return new Anomaly(
        "surplus-effect", because, ActionHistory.witness(reads(run, rules.effects(flow))));
  }

  private static Stream<Op> reads(ActionHistory run, List<Effect> effects) {
    return effects.stream()
        .flatMap(one -> Stream.concat(Stream.of(one.observer()), one.compensations().stream()))
        .map(one -> run.observer(one).last());
  }

  String name() {
    if (stall.isPresent()) {
      return "stalled-effect";
    } else if (wrongState().isPresent()) {
      return "wrong-state";
    }
    return switch (violation.kind()) {
      case LOST -> "lost-effect";
      case PARTIAL -> "partial-effect";
      case REPEATED -> "repeated-effect";
      case ABORTED -> "aborted-effect";
      case EXCESS_COMPENSATION -> "excess-compensation";
      case UNREQUESTED -> "unrequested-effect";
      case CONFLICT -> "conflicting-steps";
      case UNDELETED -> isDeleted() ? "lost-delete" : "partial-effect";
    };
  }

  /** Returns the entity's state, if it has exactly one and that is the violation. */
  private Optional<String> wrongState() {
    Declaration observer = violation.effect().observer();
    if (observer.rule() != Rule.STATE
        || violation.kind() == Kind.REPEATED
        || violation.kind() == Kind.UNDELETED) {
      return Optional.empty();
    }
    var states =
        ObservedIds.items(run.observer(observer).last().value()).stream()
            .filter(row -> isOfEntity(ObservedIds.normalized(ObservedRows.cell(row, 0))))
            .map(row -> String.valueOf(ObservedRows.cell(row, 1)))
            .toList();
    return states.size() == 1 ? Optional.of(states.get(0)) : Optional.empty();
  }

  private boolean isDeleted() {
    return run.entities().isDeleted(violation.effect().observer(), entity.id());
  }

  /** Returns the name of the action whose outcome the effect contradicts. */
  private String subject() {
    return violation.kind() == Kind.UNDELETED
        ? run.flows().deletion(entity).orElseThrow().kind()
        : violation.action();
  }

  private boolean isOfEntity(Object id) {
    return id.equals(entity.id()) || entity.generated().contains(id);
  }

  /** Returns the action, its outcome and its counts. */
  String summary() {
    return "%s (observed effects: %s)".formatted(outcome(subject()), places());
  }

  Anomaly anomaly() {
    Op breaks = run.observer(violation.effect().observer()).last();
    String ran =
        Optional.ofNullable(entity.actions().get(subject()))
            .map(one ->
                " It ran " + run.faults().during(one.invocation().time(), one.last().time()) + ".")
            .orElse("");
    String because =
        "%s, but %s.%s Effects of %s observed at %s: %s%s%s"
            .formatted(
                outcome(subject()),
                problem(),
                ran,
                title(violation.action()),
                Notation.moment(breaks.time()),
                places(),
                others(),
                stall.map(text -> ". " + text).orElse(""));
    var ops = entity.actions().values().stream().flatMap(Action::ops);
    var witness =
        ActionHistory.witness(Stream.concat(ops, reads(run, rules.effects(violation.action()))));
    return new Anomaly(name(), because, witness, List.of(), breaks);
  }

  private String problem() {
    String name = violation.effect().observer().name();
    return wrongState()
        .map(state -> "the state is " + state)
        .orElse(
            switch (violation.kind()) {
              case LOST -> "is missing from " + name;
              case PARTIAL -> "took effect only in part, and is missing from " + name;
              case REPEATED -> "is in " + name + " more than once";
              case ABORTED, UNREQUESTED -> "is in " + name;
              case UNDELETED ->
                  (isDeleted() ? "" : "took effect only in part: ") + "the entity is in " + name;
              case EXCESS_COMPENSATION -> "was compensated more often than it is in " + name;
              case CONFLICT -> "is in " + name + " although a competing step took effect";
            });
  }

  /** Returns a sentence on the entity's other actions, if it has any. */
  private String others() {
    String text =
        entity.actions().keySet().stream()
            .filter(kind -> !kind.equals(subject()))
            .map(this::outcome)
            .collect(Collectors.joining(", "));
    return text.isEmpty() ? "" : ". On the same entity, " + text;
  }

  private String generatedIds() {
    return entity.generated().stream().map(Notation::value).collect(Collectors.joining(", "));
  }

  /** Returns a text such as {@code book 100001}, also for an action that was never requested. */
  private String title(String kind) {
    Action action = entity.actions().get(kind);
    if (action != null) {
      return action.title();
    }
    String ids = generatedIds();
    return kind + " " + (ids.isEmpty() ? Notation.value(entity.id()) : ids);
  }

  /** Returns a text such as {@code book 100001 (id 17) was acknowledged}. */
  private String outcome(String kind) {
    Action action = entity.actions().get(kind);
    if (action == null) {
      return title(kind)
          + (kind.equals(entity.flow())
              ? " is an id that no response had"
              : " was never requested");
    }
    String ids = generatedIds();
    int attempts = action.attempts().size();
    return action.title()
        + (kind.equals(entity.flow()) && !ids.isEmpty() ? " (id " + ids + ")" : "")
        + switch (action.outcome()) {
          case OK -> " was acknowledged";
          case FAIL -> " failed";
          case INFO, INVOKE -> " is indeterminate";
        }
        + (attempts > 1 ? " (" + attempts + " attempts)" : "");
  }

  /** Returns a text such as {@code charges 2 (minus refunds 1), shipments 0}. */
  private String places() {
    var places = new StringJoiner(", ");
    for (Effect effect : rules.effects(violation.action())) {
      var undone = new StringJoiner(", ", " (minus ", ")").setEmptyValue("");
      effect.compensations().forEach(one -> undone.add(place(one)));
      places.add(place(effect.observer()) + undone);
    }
    return places.toString();
  }

  private String place(Declaration declared) {
    Observed observer = run.observer(declared);
    return declared.name() + " " + observer.counts(observer.last()).getOrDefault(entity.id(), 0);
  }
}
