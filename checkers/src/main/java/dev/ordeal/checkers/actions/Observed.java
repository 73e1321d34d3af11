package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.shared.Declaration;
import dev.ordeal.checkers.actions.internal.shared.EffectRules.Range;
import dev.ordeal.checkers.actions.internal.shared.ObservedIds;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The operations of one observer. */
final class Observed {
  private final History history;
  private final Declaration declared;
  private final List<Op> results = new ArrayList<>();
  private final Map<Integer, Map<Object, Integer>> counts = new HashMap<>();
  private String lastError = "it did not run";
  private int failures;

  Observed(History history, Declaration declared) {
    this.history = history;
    this.declared = declared;
  }

  void add(Op completion) {
    if (completion.type() == Op.Type.OK) {
      results.add(completion);
    } else {
      failures++;
      lastError = String.valueOf(completion.error());
    }
  }

  Declaration declared() {
    return declared;
  }

  /** Returns the successful completions, in order. */
  List<Op> results() {
    return results;
  }

  int failures() {
    return failures;
  }

  String lastError() {
    return lastError;
  }

  /** Returns the last successful completion, which must exist. */
  Op last() {
    return results.get(results.size() - 1);
  }

  /** Returns the results that were complete before a position. */
  List<Op> before(int position) {
    return results.stream().filter(result -> result.index() < position).toList();
  }

  /** Returns the results of the observations that began after a position. */
  List<Op> after(int position) {
    return results.stream().filter(result -> history.partner(result.index()) > position).toList();
  }

  /** Returns how often each id occurs in one of the results. */
  Map<Object, Integer> counts(Op result) {
    return counts.computeIfAbsent(result.index(), any -> ObservedIds.counts(result.value()));
  }

  /** Returns the least and the greatest count of an id in some results, of which there is one. */
  Range range(Object id, List<Op> some) {
    int least = Integer.MAX_VALUE;
    int most = 0;
    for (Op result : some) {
      int count = counts(result).getOrDefault(id, 0);
      least = Math.min(least, count);
      most = Math.max(most, count);
    }
    return new Range(least, most);
  }
}
