package dev.ordeal.checkers.internal.timeline;

import static java.util.stream.Collectors.toSet;

import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Infers the nodes that another tool's nemesis operation concerns. Its input is a list of nodes or
 * one node, or an injection reports a result for each node. A word outside a list may also be a
 * remark. It names a node if it has a digit, or if a heal repeats any such word of its fault.
 */
final class RecordedTargets {
  private static final Pattern NUMBERED = Pattern.compile("[\\w.-]*\\d[\\w.-]*");

  /** The inputs with which Jepsen's nemeses select nodes without naming them. */
  private static final Set<String> SELECTORS =
      Set.of("all", "one", "minority", "minority-third", "majority", "primaries");

  private final History history;
  private final Set<String> known = new HashSet<>();

  /**
   * Finds the names of nodes.
   *
   * @param healed maps each healing function to the functions whose faults it ends
   */
  RecordedTargets(History history, Map<String, Set<String>> healed) {
    this.history = history;
    var words = new HashMap<String, Set<String>>();
    for (Op op : Events.ops(history)) {
      if (!op.type().completes()) {
        var own = words.computeIfAbsent(op.f(), any -> new HashSet<>());
        for (Object one : named(op.index(), !healed.containsKey(op.f()))) {
          if (one instanceof String word && !SELECTORS.contains(word)) {
            own.add(word);
          }
        }
      }
    }
    healed.forEach((heal, kinds) ->
        kinds.stream()
            .map(kind -> words.getOrDefault(kind, Set.of()))
            .filter(own -> !Collections.disjoint(own, words.getOrDefault(heal, Set.of())))
            .forEach(known::addAll));
  }

  private Collection<?> named(int invocation, boolean injects) {
    int report = history.partner(invocation);
    Object input = history.value(invocation);
    if (input instanceof List<?> list) {
      return list;
    }
    return injects && report >= 0 && history.value(report) instanceof Map<?, ?> results
        ? results.keySet()
        : Collections.singleton(input);
  }

  /** Returns the nodes of the operation at a position; none if they are unknown. */
  Set<String> of(int invocation, boolean injects) {
    Collection<?> named = named(invocation, injects);
    boolean isList = history.value(invocation) instanceof List;
    boolean areNodes =
        named.stream()
            .allMatch(one ->
                one instanceof String name
                    && (isList || known.contains(name) || NUMBERED.matcher(name).matches()));
    return areNodes ? named.stream().map(String::valueOf).collect(toSet()) : Set.of();
  }
}
