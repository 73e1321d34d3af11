package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.shared.Declaration;
import dev.ordeal.checkers.actions.internal.shared.EffectRules;
import dev.ordeal.checkers.actions.internal.shared.ObservedIds;
import dev.ordeal.checkers.actions.internal.shared.Rule;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalWindow;
import dev.ordeal.history.internal.shared.Observers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the final phase knows: the outcome of every action, and the latest result of each observer.
 *
 * @param load the completions of the actions of the main phase, by id
 * @param probes the completions of the actions of the final phase, by id
 * @param latest the counts of the actions' ids, or of an invariant's offending items
 */
record Ledger(
    List<Declaration> observers,
    Map<Object, Op> load,
    Map<Object, Op> probes,
    Map<Declaration, Map<Object, Integer>> latest) {

  static Ledger of(List<Declaration> observers, History history) {
    var load = new HashMap<Object, Op>();
    history
        .invocations()
        .filter(at -> Observers.isLoad(history, at))
        .mapToObj(history::get)
        .forEach(
            op -> load.put(ObservedIds.normalized(op.value()), history.completion(op).orElse(op)));
    return new Ledger(observers, load, Map.of(), Map.of());
  }

  Ledger withProbe(Object id, Op completion) {
    var more = new HashMap<>(probes);
    more.put(id, completion);
    return new Ledger(observers, load, more, latest);
  }

  /** Returns this very ledger if the result changes nothing that polling waits for. */
  Ledger withResult(Declaration observer, Op result) {
    var counts = ObservedIds.counts(result.value());
    if (observer.rule() != Rule.EVENTUALLY) {
      boolean isEffect = observer.rule() != Rule.ALWAYS;
      counts
          .keySet()
          .removeIf(id -> !isEffect || !(load.containsKey(id) || probes.containsKey(id)));
    }
    if (counts.equals(latest.get(observer))) {
      return this;
    }
    var more = new HashMap<>(latest);
    more.put(observer, counts);
    return new Ledger(observers, load, probes, more);
  }

  /** Returns whether all effects agree with the actions, and the eventual invariants hold. */
  boolean isConsistent() {
    if (latest.size() < observers.size()
        || observers.stream().anyMatch(one -> one.rule().isInvariant() && !counts(one).isEmpty())) {
      return false;
    }
    return violations().findAny().isEmpty();
  }

  /** Returns whether the state is wrong in a way that no further work can repair. */
  boolean isBeyondRepair() {
    return violations().anyMatch(EffectRules.Violation::isIrreparable)
        || observers.stream().anyMatch(one -> one.rule() == Rule.ALWAYS && !counts(one).isEmpty());
  }

  private Stream<EffectRules.Violation> violations() {
    var rules = new HashMap<String, EffectRules>();
    return Stream.concat(probes.entrySet().stream(), load.entrySet().stream())
        .flatMap(
            action ->
                rules
                    .computeIfAbsent(action.getValue().f(), f -> new EffectRules(f, observers))
                    .violations(action.getValue().type(), one -> range(one, action.getKey()))
                    .stream());
  }

  /** Returns the acknowledged actions of one kind that an observer has not returned. */
  private Stream<Op> lacking(Declaration effect) {
    return Stream.concat(probes.entrySet().stream(), load.entrySet().stream())
        .filter(one -> !counts(effect).containsKey(one.getKey()))
        .map(Map.Entry::getValue)
        .filter(one -> one.type() == Op.Type.OK && one.f().equals(effect.subject()));
  }

  /** Returns whether an action of the load lacks an effect that one of the final phase has. */
  boolean isSkipping(Declaration effect, FinalWindow window) {
    return probes.keySet().stream().anyMatch(counts(effect)::containsKey)
        && lacking(effect).anyMatch(one -> one.time() <= window.start());
  }

  /** Returns the completions of all acknowledged actions. */
  Stream<Op> acknowledged() {
    return Stream.concat(probes.values().stream(), load.values().stream())
        .filter(one -> one.type() == Op.Type.OK);
  }

  /** Returns whether the newest acknowledged action still waits for an effect. */
  boolean isBehind(Declaration effect) {
    int newest =
        acknowledged()
            .filter(one -> one.f().equals(effect.subject()))
            .mapToInt(Op::index)
            .max()
            .orElse(-1);
    return latest.containsKey(effect) && lacking(effect).anyMatch(one -> one.index() == newest);
  }

  /**
   * Returns the size of an observer's backlog, up to a constant: its offending items, or minus the
   * actions that it returned. An action of the final phase counts only if it was acknowledged,
   * because failing ones never end.
   */
  long backlog(Declaration observer) {
    return observer.rule().isInvariant()
        ? counts(observer).values().stream().mapToLong(count -> count).sum()
        : -counts(observer).keySet().stream()
            .map(probes::get)
            .filter(probe -> probe == null || probe.type() == Op.Type.OK)
            .count();
  }

  private Map<Object, Integer> counts(Declaration observer) {
    return latest.getOrDefault(observer, Map.of());
  }

  private EffectRules.Range range(Declaration observer, Object id) {
    int count = counts(observer).getOrDefault(id, 0);
    return new EffectRules.Range(count, count);
  }
}
