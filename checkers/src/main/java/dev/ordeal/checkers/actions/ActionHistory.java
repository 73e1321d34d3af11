package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.shared.Declaration;
import dev.ordeal.checkers.actions.internal.shared.ObservedIds;
import dev.ordeal.checkers.actions.internal.shared.Rule;
import dev.ordeal.checkers.timeline.internal.shared.NemesisValue;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalHeal;
import dev.ordeal.history.internal.shared.FinalWindow;
import dev.ordeal.history.internal.shared.Observers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The actions and the observations of a history. */
final class ActionHistory {
  /**
   * One action.
   *
   * @param ops its invocation, and its completion if it has one
   */
  record Action(Object id, Op.Type outcome, List<Op> ops) {
    Op invocation() {
      return ops.get(0);
    }

    Op last() {
      return ops.get(ops.size() - 1);
    }

    String kind() {
      return invocation().f();
    }
  }

  private final History history;
  private final Map<Object, Action> actions = new LinkedHashMap<>();
  private final Map<String, Observed> observers = new LinkedHashMap<>();
  private final List<String> objections = new ArrayList<>();
  private final Optional<FinalWindow> end;
  private final FaultContext faults;

  ActionHistory(History history) {
    this.history = history;
    this.end = window(history);
    this.faults = new FaultContext(history);
    history
        .invocations()
        .mapToObj(history::get)
        .forEach(
            invocation -> {
              if (Observers.isObservation(invocation.f())) {
                addObservation(invocation);
              } else {
                addAction(invocation);
              }
            });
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
    if (heal < 0 || NemesisValue.of(history.value(heal)).failure().isPresent()) {
      return Optional.empty();
    }
    long start = FinalWindow.in(history, heal, new FinalHeal(List.of(), Duration.ZERO)).start();
    var whole =
        new FinalHeal(List.of(), Duration.ofNanos(history.time(history.size() - 1) - start));
    return Optional.of(FinalWindow.in(history, heal, FinalHeal.in(history).orElse(whole)));
  }

  private void addAction(Op invocation) {
    Object id = ObservedIds.normalized(invocation.value());
    var ops =
        Stream.concat(Stream.of(invocation), history.completion(invocation).stream()).toList();
    var action = new Action(id, history.outcome(invocation.index()), ops);
    if (invocation.value() == null || actions.putIfAbsent(id, action) != null) {
      objections.add("the input of an action must be a unique id, but is not in " + invocation);
    }
  }

  private void addObservation(Op invocation) {
    var declared = Declaration.in(invocation).orElse(null);
    if (declared == null) {
      objections.add(
          "the input of an observation must state its rule, but does not in " + invocation);
      return;
    }
    var observer =
        observers.computeIfAbsent(declared.name(), any -> new Observed(history, declared));
    if (!observer.declared().equals(declared)) {
      objections.add("an observer must keep its rule, but changes it in " + invocation);
    }
    var completion = history.completion(invocation);
    completion.ifPresent(observer::add);
    completion
        .filter(one -> one.type() == Op.Type.OK && !(one.value() instanceof List))
        .ifPresent(
            one -> objections.add("an observation must return a list, but does not in " + one));
  }

  /** Returns why the history cannot be checked, if it is malformed. */
  Optional<String> objection() {
    return objections.stream().findFirst();
  }

  History history() {
    return history;
  }

  Collection<Action> actions() {
    return actions.values();
  }

  /** Returns the action with an id, or null if no action of this run has it. */
  @Nullable Action action(Object id) {
    return actions.get(id);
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
        actions().stream().findFirst().map(one -> one.invocation().index()).orElse(history.size());
    return observer.before(first);
  }

  /** Returns the final phase, or empty if the history has none. */
  Optional<FinalWindow> end() {
    return end;
  }

  FaultContext faults() {
    return faults;
  }

  /** Returns ops in history order, without duplicates. */
  static List<Op> witness(Stream<Op> ops) {
    return ops.distinct().sorted(Comparator.comparingInt(Op::index)).toList();
  }
}
