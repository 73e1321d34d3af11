package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Entities;
import dev.ordeal.checkers.actions.internal.Entity;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.ObservedRows;
import dev.ordeal.checkers.actions.internal.RowChanges;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.ControlledChecker.Need;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The actions and the observations of a history. */
final class ActionHistory {
  private final History history;
  private final List<Attempt> attempts = new ArrayList<>();
  private final Map<String, Observed> observers = new LinkedHashMap<>();
  private final List<String> objections = new ArrayList<>();
  private final Optional<FinalWindow> end;
  private @Nullable FaultTimeline timeline;
  private @Nullable FaultContext faults;
  private @Nullable RecordedControl control;
  private @Nullable Long firstFault;
  private final Flows flows;
  private final Entities entities;

  ActionHistory(History history) {
    this(history, window(history), 0);
  }

  /**
   * Reads a run as if its final phase were cut short now. Of the observations between the first
   * action and that phase, it has only those that ended from a position on.
   */
  static ActionHistory soFar(History history, int from) {
    var end = window(history).map(FinalWindow::cutShort);
    return new ActionHistory(history, end, Math.min(from, end.map(FinalWindow::heal).orElse(0)));
  }

  private ActionHistory(History history, Optional<FinalWindow> end, int from) {
    this.history = history;
    this.end = end;
    history
        .invocations()
        .forEach(at -> {
          if (!Observers.isObservation(history.f(at))) {
            attempts.add(Attempt.of(history, history.get(at)));
          } else if (attempts.isEmpty() || Math.max(at, history.partner(at)) >= from) {
            addObservation(history.get(at));
          }
        });
    this.flows = flowsIn(history);
    this.entities = readEntities();
    for (Attempt stray : entities.strays()) {
      Budget.spend(1);
      String wanted = flows.kind(stray.kind()).isRoot() ? "a unique id" : "the id of an entity";
      objections.add(
          "the input of an action must be %s, but is not in %s"
              .formatted(wanted, stray.invocation()));
    }
    if (observers.isEmpty()) {
      objections.add(0, "the history has no observations: record it with the Actions workload");
    }
    observers.values().stream()
        .map(Observed::declared)
        .filter(one -> one.rule() == Rule.COMPENSATION)
        .filter(one -> !observers.containsKey(one.subject()))
        .forEach(
            one -> objections.add(one.name() + " compensates an effect that is never observed"));
  }

  /** If the heal records no recovery time, the phase has used all of it. */
  private static Optional<FinalWindow> window(History history) {
    int heal = FinalHeal.position(history).orElse(-1);
    if (heal < 0 || EventCodec.failure(history.get(heal)).isPresent()) {
      return Optional.empty();
    }
    long start = FinalWindow.in(history, heal, new FinalHeal(List.of(), Duration.ZERO)).start();
    var whole =
        new FinalHeal(List.of(), Duration.ofNanos(history.time(history.size() - 1) - start));
    return Optional.of(FinalWindow.in(history, heal, FinalHeal.in(history).orElse(whole)));
  }

  private Flows flowsIn(History history) {
    try {
      return history
          .invocations()
          .filter(at -> Observers.isObservation(history.f(at)))
          .mapToObj(at -> Flows.in(history.get(at)))
          .findFirst()
          .orElse(Flows.NONE);
    } catch (IllegalArgumentException malformed) {
      objections.add(String.valueOf(malformed.getMessage()));
      return Flows.NONE;
    }
  }

  private Entities readEntities() {
    var baseline = new HashMap<Declaration, Op>();
    var latest = new HashMap<Declaration, Op>();
    for (Observed observer : observers()) {
      baseline(observer).forEach(result -> baseline.put(observer.declared(), result));
      observer.results().forEach(result -> latest.put(observer.declared(), result));
    }
    var declared = observers().stream().map(Observed::declared).toList();
    return new Entities(flows, declared, attempts, baseline, latest);
  }

  private void addObservation(Op invocation) {
    var declared = Declaration.in(invocation).orElse(null);
    if (declared == null) {
      objections.add(
          "the input of an observation must state its rule, but does not in " + invocation);
      return;
    }
    var observer =
        observers.computeIfAbsent(
            declared.name(), any -> new Observed(history, declared, this::entities));
    if (!observer.declared().equals(declared)) {
      objections.add("an observer must keep its rule, but changes it in " + invocation);
    }
    var completion = history.completion(invocation);
    completion.ifPresent(observer::add);
    completion
        .filter(one -> one.type() == Op.Type.OK && !(one.value() instanceof List))
        .ifPresent(
            one -> objections.add("an observation must return a list, but does not in " + one));
    completion
        .filter(one -> one.type() == Op.Type.OK)
        .flatMap(one -> ObservedRows.problem(declared, ObservedIds.items(one.value())))
        .ifPresent(text -> objections.add("in a result of " + declared.name() + ", " + text));
  }

  /** Returns why the history cannot be checked, if it is malformed. */
  Optional<String> objection() {
    return objections.stream().findFirst();
  }

  History history() {
    return history;
  }

  /**
   * Returns a copy whose final phase counts as cut off, if that ended before it had outlasted the
   * system's timeouts, although it could have been extended.
   */
  Optional<ActionHistory> cutShort() {
    return end.filter(one -> !one.isSlow() && one.deadline() < one.cap())
        .filter(one -> one.length() < one.settings().longestTimeout().toNanos())
        .map(one -> new ActionHistory(history, Optional.of(one.until(one.deadline(), true)), 0));
  }

  Flows flows() {
    return flows;
  }

  Entities entities() {
    return entities;
  }

  /** Returns the operations of the clients. A repeated action has several. */
  List<Attempt> attempts() {
    return attempts;
  }

  List<Action> actions() {
    return entities.actions();
  }

  /** Returns the acknowledged actions that must or may have an effect. */
  List<Action> acknowledged(Observed effect) {
    return undeleted(effect.declared().subject(), effect);
  }

  /**
   * Returns the acknowledged actions of a kind, except those whose entity a delete may have removed
   * from an effect.
   */
  List<Action> undeleted(String kind, Observed effect) {
    return acknowledged(kind).stream()
        .filter(one -> entities.deletion(effect.declared(), one.id()).isEmpty())
        .toList();
  }

  List<Action> acknowledged(String kind) {
    return actions().stream()
        .filter(one -> one.outcome() == Op.Type.OK && one.kind().equals(kind))
        .toList();
  }

  /** Returns the action that began a flow with an id, or null if no action of this run did. */
  @Nullable Action action(Object id) {
    return entities.entity(id).flatMap(Entity::first).orElse(null);
  }

  Collection<Observed> observers() {
    return observers.values();
  }

  Observed observer(Declaration declared) {
    return Objects.requireNonNull(observers.get(declared.name()));
  }

  /** Returns the results of an observer from before the first action. */
  List<Op> baseline(Observed observer) {
    int first =
        attempts.stream().findFirst().map(one -> one.invocation().index()).orElse(history.size());
    return observer.before(first);
  }

  /** Returns the final phase, or empty if the history has none. */
  Optional<FinalWindow> end() {
    return end;
  }

  /** Returns the final phase, including any time for which it polled beyond its deadline. */
  Optional<FinalWindow> polled() {
    long last =
        observers().stream()
            .filter(one -> !one.results().isEmpty())
            .mapToLong(one -> one.invocation(one.last()).time())
            .min()
            .orElse(0);
    return end.map(one -> one.isSlow() || last <= one.deadline() ? one : one.until(last, false));
  }

  /**
   * Returns whether a verdict has an anomaly other than those that an observer has shown even
   * without faults.
   */
  boolean hasNewAnomaly(Verdict verdict) {
    var known = end.map(one -> one.settings().known()).orElse(List.of());
    return verdict.anomalies().stream().anyMatch(one -> !known.contains(Symptom.of(one).text()));
  }

  /** Returns when the system last passed a check, or 0. */
  long lastPassedCheck() {
    return faults().lastPassedCheck(Long.MAX_VALUE);
  }

  FaultTimeline timeline() {
    if (timeline == null) {
      timeline = FaultTimeline.inferred(history);
    }
    return timeline;
  }

  FaultContext faults() {
    if (faults == null) {
      faults = new FaultContext(timeline());
    }
    return faults;
  }

  /** Returns the time of the first fault, or {@link Long#MAX_VALUE}. */
  long firstFault() {
    if (firstFault == null) {
      firstFault = RowChanges.firstFault(timeline());
    }
    return firstFault;
  }

  /** Returns a control with the actions until a time, which lasts a recovery time longer. */
  Need outlasting(long time, FinalWindow window) {
    var actions =
        attempts.stream()
            .filter(one -> one.outcome() == Op.Type.OK && flows.kind(one.kind()).isRoot())
            .filter(one -> one.last().time() <= time)
            .collect(Collectors.groupingBy(Attempt::kind, Collectors.counting()));
    return new Need(Duration.ofNanos(time + window.recovery()), actions);
  }

  RecordedControl control() {
    if (control == null) {
      control = new RecordedControl(history);
    }
    return control;
  }

  /** Returns ops in history order, without duplicates. */
  static List<Op> witness(Stream<Op> ops) {
    return ops.distinct().sorted(Comparator.comparingInt(Op::index)).toList();
  }
}
