package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.ActionHistory.Action;
import dev.ordeal.checkers.actions.internal.shared.Declaration;
import dev.ordeal.checkers.actions.internal.shared.EffectRules;
import dev.ordeal.checkers.actions.internal.shared.EffectRules.Effect;
import dev.ordeal.checkers.actions.internal.shared.EffectRules.Kind;
import dev.ordeal.checkers.actions.internal.shared.EffectRules.Violation;
import dev.ordeal.checkers.actions.internal.shared.ObservedIds;
import dev.ordeal.checkers.actions.internal.shared.Rule;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalWindow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each action eventually has the effects that its outcome requires.
 *
 * <p>The effects are correct if the last results of the observers agree with every action. A
 * disagreement is a violation only if it lasted until the end of the recovery time. A surplus in an
 * effect that has no compensation must have lasted for the stability period. Anything that further
 * work could repair must have lasted for the second half of the recovery time, while the system had
 * stopped catching up. Any other disagreement is inconclusive.
 *
 * <p>An action of the final phase has not had the whole recovery time, so only a surplus counts as
 * a violation for it.
 */
final class EffectCheck {
  private final ActionHistory run;
  private final Findings findings = new Findings();
  private final Doubts doubts = new Doubts();
  private final List<Gap> untested = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Set<Object> preexisting = new HashSet<>();
  private final Set<Declaration> unusable = new HashSet<>();
  private final Map<Declaration, List<Op>> closing = new HashMap<>();
  private final Map<Declaration, List<Op>> secondHalf = new HashMap<>();

  /** The observers in which actions of the load were still arriving. */
  private final Set<Declaration> catchingUp = new HashSet<>();

  /** The description of each effect that has stalled. */
  private final Map<Declaration, String> stalls = new HashMap<>();

  EffectCheck(ActionHistory run) {
    this.run = run;
  }

  Verdict verdict() {
    FinalWindow end = run.end().orElse(null);
    if (end == null) {
      return EndPhase.untold("whether every action has its effects");
    }
    var observers =
        run.observers().stream().filter(one -> !one.declared().rule().isInvariant()).toList();
    observers.forEach(
        one -> run.baseline(one).forEach(op -> preexisting.addAll(one.counts(op).keySet())));
    observers.forEach(one -> prepare(one, end));
    var usable = usable(observers.stream().map(Observed::declared).toList());
    var rules = new HashMap<String, EffectRules>();
    // Actions that met a fault come first, because their witnesses explain the most.
    run.actions().stream()
        .filter(action -> !preexisting.contains(action.id()))
        .sorted(Comparator.comparing(action -> !metFault(action)))
        .forEach(
            action ->
                check(
                    action,
                    rules.computeIfAbsent(action.kind(), kind -> new EffectRules(kind, usable)),
                    end));
    Verdict verdict = doubts.verdict(findings).withEvidence(Evidence.missing(untested));
    return verdict.withEvidence(new Evidence(Map.of(), Map.of(), List.of(), notes));
  }

  private boolean metFault(Action action) {
    return run.faults().isActive(action.invocation().time(), action.last().time());
  }

  /** Returns the observers without those whose net count is unknown. */
  private List<Declaration> usable(List<Declaration> all) {
    var names = new HashSet<String>();
    unusable.forEach(
        one -> names.add(one.rule() == Rule.COMPENSATION ? one.subject() : one.name()));
    return all.stream().filter(one -> !names.contains(one.name())).toList();
  }

  private void prepare(Observed observer, FinalWindow end) {
    Declaration declared = observer.declared();
    if (observer.after(end.heal()).isEmpty()) {
      unusable.add(declared);
      doubts.add(
          Gap.Cause.OBSERVER_FAILED,
          declared.name(),
          declared.name() + " was not observed after the final heal");
      return;
    }
    var last = observer.counts(observer.last());
    var foreign =
        last.keySet().stream()
            .filter(id -> run.action(id) == null && !preexisting.contains(id))
            .toList();
    if (!foreign.isEmpty() && last.keySet().stream().allMatch(id -> run.action(id) == null)) {
      unusable.add(declared);
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          declared.name(),
          ("the observer %s returned no id of any action, but %s. Make it return the id"
                  + " that the action received")
              .formatted(declared.name(), ObservedIds.excerpt(foreign)));
    } else if (isBlind(observer)) {
      unusable.add(declared);
      doubts.add(
          Gap.Cause.OBSERVER_MISMATCH,
          declared.name(),
          ("the observer %s never returned the id of any action, so it may be wrong. Check what it"
                  + " reads. If it is right, the effect never occurred: check its consumer, or"
                  + " raise the recovery time")
              .formatted(declared.name()));
    } else if (!foreign.isEmpty()) {
      notes.add(
          "Ids that no action of this run issued appeared in %s, and were ignored: %s."
              .formatted(declared.name(), ObservedIds.excerpt(foreign)));
    }
    closing.put(declared, observer.lasting(end, end.closing()));
    secondHalf.put(declared, observer.lasting(end, end.halfway()));
    var delivery = new Delivery(run, observer, end);
    delivery.stall().ifPresent(text -> stalls.put(declared, text));
    String truncated =
        "the observer %s shows %s acknowledged actions, so duplicates would be missed. Check that"
            + " it returns all current rows, and that the consumer runs; if that is slow, raise the"
            + " quietPeriod";
    delivery
        .truncation()
        .filter(any -> !unusable.contains(declared))
        .map(shown -> truncated.formatted(declared.name(), shown))
        .ifPresent(text -> doubts.add(Gap.Cause.OBSERVER_FAILED, declared.name(), text));
    if (delivery.hasHardlyRunUnderFaults()) {
      String text =
          "At most one batch of actions reached %s before the final heal, so the faults hardly met"
              + " that work: run for several periods of its consumer.";
      untested.add(
          Gap.of(Gap.Cause.FAULT_TOO_WEAK, declared.name(), text.formatted(declared.name())));
    }
    if (delivery.isCatchingUp()) {
      catchingUp.add(declared);
    }
  }

  /** An observer that has never seen its effect proves neither a loss nor a lack of duplicates. */
  private boolean isBlind(Observed observer) {
    return observer.declared().rule() != Rule.COMPENSATION
        && acknowledged(observer).findAny().isPresent()
        && observer.results().stream()
            .flatMap(result -> observer.counts(result).keySet().stream())
            .allMatch(id -> run.action(id) == null || preexisting.contains(id));
  }

  private Stream<Action> acknowledged(Observed observer) {
    return run.actions().stream()
        .filter(one -> one.outcome() == Op.Type.OK)
        .filter(one -> one.kind().equals(observer.declared().subject()));
  }

  /** Returns the description of the stall that explains a violation, if there is one. */
  private Optional<String> stall(Action action, Violation violation) {
    Observed observer = run.observer(violation.effect().observer());
    return Optional.ofNullable(stalls.get(observer.declared()))
        .filter(any -> violation.kind() == Kind.LOST || violation.kind() == Kind.PARTIAL)
        .filter(any -> !observer.counts(observer.last()).containsKey(action.id()));
  }

  private void check(Action action, EffectRules rules, FinalWindow end) {
    var atEnd = violations(action, rules, one -> List.of(run.observer(one).last()));
    if (atEnd.isEmpty()) {
      return;
    }
    boolean isOfLoad = action.invocation().index() < end.heal();
    var proved = new ArrayList<>(violations(action, rules, closing::get));
    proved.removeIf(one -> !one.isIrreparable());
    if (isOfLoad) {
      violations(action, rules, secondHalf::get).stream()
          .filter(one -> !mayBeBacklog(one))
          .forEach(proved::add);
    }
    for (Violation violation : proved) {
      String name = name(action, violation);
      findings.add(action.id(), name, () -> anomaly(action, rules, violation));
    }
    boolean hadTime = isOfLoad || action.last().time() < end.halfway();
    if (proved.isEmpty() && (hadTime || atEnd.stream().anyMatch(Violation::isIrreparable))) {
      doubts.add(
          Gap.Cause.STILL_RECOVERING,
          "",
          ("the effects were not seen to settle within the recovery time: %s %s, and its"
                  + " counts are %s. Raise the recovery time")
              .formatted(title(action), outcome(action), places(action, rules)));
    }
  }

  /** A missing effect may wait for any other, because effects can be stages of a pipeline. */
  private boolean mayBeBacklog(Violation violation) {
    return switch (violation.kind()) {
      case LOST, PARTIAL -> !catchingUp.isEmpty();
      case REPEATED, ABORTED ->
          !Collections.disjoint(catchingUp, violation.effect().compensations());
      case EXCESS_COMPENSATION -> catchingUp.contains(violation.effect().observer());
    };
  }

  /**
   * Returns the violations that hold throughout some results. Without results, any count is
   * possible.
   */
  private List<Violation> violations(
      Action action, EffectRules rules, Function<Declaration, @Nullable List<Op>> results) {
    return rules.violations(
        action.outcome(),
        declared -> {
          List<Op> some = results.apply(declared);
          return some == null || some.isEmpty()
              ? new EffectRules.Range(0, Short.MAX_VALUE)
              : run.observer(declared).range(action.id(), some);
        });
  }

  private String name(Action action, Violation violation) {
    if (stall(action, violation).isPresent()) {
      return "stalled-effect";
    }
    return switch (violation.kind()) {
      case LOST -> "lost-effect";
      case PARTIAL -> "partial-effect";
      case REPEATED -> "repeated-effect";
      case ABORTED -> "aborted-effect";
      case EXCESS_COMPENSATION -> "excess-compensation";
    };
  }

  private Anomaly anomaly(Action action, EffectRules rules, Violation violation) {
    Effect effect = violation.effect();
    String name = effect.observer().name();
    String problem =
        switch (violation.kind()) {
          case LOST -> "is missing from " + name;
          case PARTIAL -> "took effect only in part, and is missing from " + name;
          case REPEATED -> "is in " + name + " more than once";
          case ABORTED -> "is in " + name;
          case EXCESS_COMPENSATION -> "was compensated more often than it is in " + name;
        };
    Op breaks = run.observer(effect.observer()).last();
    String because =
        "%s %s, but %s. It ran %s. Its counts at %s: %s"
            .formatted(
                title(action),
                outcome(action),
                problem,
                run.faults().during(action.invocation().time(), action.last().time()),
                Notation.moment(breaks.time()),
                places(action, rules));
    var reads =
        rules.effects().stream()
            .flatMap(one -> Stream.concat(Stream.of(one.observer()), one.compensations().stream()))
            .map(one -> run.observer(one).last());
    var witness = ActionHistory.witness(Stream.concat(action.ops().stream(), reads));
    String stopped = stall(action, violation).map(text -> ". " + text).orElse("");
    return new Anomaly(name(action, violation), because + stopped, witness, List.of(), breaks);
  }

  private static String title(Action action) {
    return action.kind() + " " + Notation.value(action.id());
  }

  private static String outcome(Action action) {
    return switch (action.outcome()) {
      case OK -> "was acknowledged";
      case FAIL -> "failed";
      case INFO, INVOKE -> "is indeterminate";
    };
  }

  /** Returns a text such as {@code charges 2 (minus refunds 1), shipments 0}. */
  private String places(Action action, EffectRules rules) {
    var places = new StringJoiner(", ");
    for (Effect effect : rules.effects()) {
      var undone = new StringJoiner(", ", " (minus ", ")").setEmptyValue("");
      effect.compensations().forEach(one -> undone.add(place(action, one)));
      places.add(place(action, effect.observer()) + undone);
    }
    return places.toString();
  }

  private String place(Action action, Declaration declared) {
    Observed observer = run.observer(declared);
    int count = observer.counts(observer.last()).getOrDefault(action.id(), 0);
    return declared.name() + " " + count;
  }
}
