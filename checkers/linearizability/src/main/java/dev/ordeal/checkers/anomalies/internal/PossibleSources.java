package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.anomalies.internal.ValueFlow.Item;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** An index of the operations in a history that wrote, or tried to write, certain values. */
final class PossibleSources {
  private final History history;
  private final boolean isTimed;
  private final Map<Item, List<Integer>> invocations = new HashMap<>();

  /** Indexes the sources of the wanted values among the operations invoked at these positions. */
  PossibleSources(History history, ValueFlow<?> flow, Set<Item> wanted, IntStream positions) {
    this.history = history;
    this.isTimed = flow.isTimed();
    positions
        .filter(at -> flow.isKnown(history, at))
        .forEach(at ->
            flow.brought(ValueFlow.begun(history, at)).stream()
                .filter(wanted::contains)
                .forEach(
                    item -> invocations.computeIfAbsent(item, any -> new ArrayList<>()).add(at)));
  }

  /**
   * Returns the sources that may have taken effect before a response, indeterminate ones first. A
   * compare-and-set is not a source of the value that it observes itself.
   */
  List<Integer> possible(Item item, int result) {
    return of(item).stream()
        .filter(at -> !isFailed(at) && !isLater(at, result) && at != history.partner(result))
        .sorted(Comparator.comparing(at -> isAcknowledged(history, at)))
        .toList();
  }

  /** Returns the sources that began before a response and failed. */
  List<Integer> failed(Item item, int result) {
    return of(item).stream().filter(at -> isFailed(at) && !isLater(at, result)).toList();
  }

  /** Returns the sources that did not fail, but began only after a response. */
  List<Integer> later(Item item, int result) {
    return of(item).stream().filter(at -> !isFailed(at) && isLater(at, result)).toList();
  }

  private List<Integer> of(Item item) {
    return invocations.getOrDefault(item, List.of());
  }

  static boolean isAcknowledged(History history, int invocation) {
    return history.outcome(invocation) == Type.OK;
  }

  private boolean isFailed(int invocation) {
    return isFailed(history, invocation);
  }

  static boolean isFailed(History history, int invocation) {
    return history.outcome(invocation) == Type.FAIL;
  }

  private boolean isLater(int invocation, int result) {
    return isTimed
        ? isLater(history, invocation, result)
        : invocation > result && history.process(invocation) == history.process(result);
  }

  /**
   * Operations whose endpoints have equal times are concurrent, unless they are of the same
   * process.
   */
  static boolean isLater(History history, int invocation, int result) {
    boolean isSure =
        history.time(invocation) > history.time(result)
            || history.process(invocation) == history.process(result);
    return invocation > result && isSure;
  }
}
