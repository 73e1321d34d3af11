package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.EffectRules.Range;
import dev.ordeal.checkers.actions.internal.Entities;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The operations of one observer. */
final class Observed {
  private final History history;
  private final Declaration declared;
  private final Supplier<Entities> entities;
  private final List<Op> results = new ArrayList<>();
  private final Map<Integer, Map<Object, Integer>> counts = new HashMap<>();
  private final Map<Integer, List<?>> offences = new HashMap<>();
  private final Set<Object> everSeen = new HashSet<>();
  private final List<Op> failures = new ArrayList<>();

  /** For each result, the first of a series of equal ones. They share the caches. */
  private final Map<Integer, Integer> originals = new HashMap<>();

  Observed(History history, Declaration declared, Supplier<Entities> entities) {
    this.entities = entities;
    this.history = history;
    this.declared = declared;
  }

  void add(Op completion) {
    if (completion.type() == Op.Type.OK) {
      boolean isSame = !results.isEmpty() && Objects.equals(last().value(), completion.value());
      originals.put(completion.index(), isSame ? original(last()) : completion.index());
      results.add(completion);
    } else {
      failures.add(completion);
    }
  }

  private int original(Op result) {
    return originals.getOrDefault(result.index(), result.index());
  }

  Declaration declared() {
    return declared;
  }

  /** Returns the successful completions, in order. */
  List<Op> results() {
    return results;
  }

  List<Op> failures() {
    return failures;
  }

  String lastError() {
    return failures.isEmpty()
        ? "it did not run"
        : String.valueOf(failures.get(failures.size() - 1).error());
  }

  /** Returns the last successful completion, which must exist. */
  Op last() {
    return results.get(results.size() - 1);
  }

  Op invocation(Op result) {
    return history.get(history.partner(result.index()));
  }

  /** Returns the results that were complete before a position. */
  List<Op> before(int position) {
    return results.stream().filter(result -> result.index() < position).toList();
  }

  /** Returns the results of the observations that began after a position. */
  List<Op> after(int position) {
    return results.stream().filter(result -> history.partner(result.index()) > position).toList();
  }

  /**
   * Returns the results from the given time to the deadline, including the last one before that
   * time. Returns none unless there is a result both before and within the last stability period,
   * because only then do they show a lasting state.
   */
  List<Op> lasting(FinalWindow end, long from) {
    List<Op> finals = after(end.heal());
    if (finals.isEmpty()
        || finals.get(0).time() >= end.closing()
        || last().time() < end.closing()) {
      return List.of();
    }
    int first = 0;
    while (finals.get(first + 1).time() < from) {
      first++;
    }
    return finals.subList(first, finals.size());
  }

  /**
   * Returns the results of the final phase's last stability period, if it was polled for so long.
   */
  List<Op> stable(FinalWindow end) {
    List<Op> finals = after(end.heal());
    int first = finals.size() - 1;
    while (first >= 0 && finals.get(first).time() > last().time() - end.stability()) {
      first--;
    }
    return first < 0 ? List.of() : finals.subList(first, finals.size());
  }

  /** Returns the first failure that shows that the observer has stopped working. */
  Optional<Op> lateFailure(FinalWindow end) {
    long tolerated = last().time() + end.stability();
    return failures.stream()
        .filter(failure -> Math.min(failure.time(), end.deadline()) > tolerated)
        .findFirst();
  }

  /** Returns the advice to wait longer, unless the observer would have failed in that time too. */
  String advice(FinalWindow end, String toWaitLonger) {
    return lateFailure(end).isEmpty()
        ? toWaitLonger
        : "Correct the observer %s, which stopped working: %s"
            .formatted(declared.name(), lastError());
  }

  /** Returns whether an earlier result had an id that the last one lacks. */
  boolean hasDropped(Object id) {
    if (everSeen.isEmpty()) {
      results.stream()
          .filter(result -> original(result) == result.index())
          .forEach(result -> everSeen.addAll(entities.get().counts(declared, result).keySet()));
    }
    return everSeen.contains(id) && !counts(last()).containsKey(id);
  }

  /** Returns how often a result has the id of each entity, or each offending item. */
  Map<Object, Integer> counts(Op result) {
    return counts.computeIfAbsent(original(result), any -> entities.get().counts(declared, result));
  }

  /** Returns the items of a result that violate an invariant. */
  List<?> offences(Op result) {
    return offences.computeIfAbsent(original(result), any -> declared.offences(result));
  }

  /** Returns the least and the greatest count of an id in some results, of which there is one. */
  Range range(Object id, List<Op> some) {
    int least = Integer.MAX_VALUE;
    int most = 0;
    for (Op result : some) {
      Budget.spend(1);
      int count = counts(result).getOrDefault(id, 0);
      least = Math.min(least, count);
      most = Math.max(most, count);
    }
    return new Range(least, most);
  }
}
