package dev.ordeal.checkers.detectors;

import dev.ordeal.checkers.NodeFault;
import dev.ordeal.checkers.NodeFault.How;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The input of the failure detector checks: which nodes each node suspected to have failed, and
 * which faults were actually injected.
 *
 * @param history the whole history
 * @param results the responses of each node, in order
 * @param faults the faults that affected these nodes
 * @param failures the times at which requests failed
 */
record Observations(
    History history,
    Map<String, List<PollResult>> results,
    List<NodeFault> faults,
    NavigableSet<Long> failures) {

  static Observations of(History history, List<PollResult> results) {
    var byNode = new TreeMap<String, List<PollResult>>();
    for (PollResult result : results) {
      Budget.spend(1);
      byNode.computeIfAbsent(result.node(), any -> new ArrayList<>()).add(result);
      result.suspects().forEach(other -> byNode.computeIfAbsent(other, any -> new ArrayList<>()));
    }
    var failures = new TreeSet<Long>();
    IntStream.range(0, history.size())
        .filter(at -> history.cause(at) != null)
        .forEach(at -> failures.add(history.time(at)));
    return new Observations(history, byNode, NodeFault.of(history, byNode.keySet()), failures);
  }

  /** Returns what was observed in a prefix of the history. */
  Observations within(History prefix) {
    return of(
        prefix,
        results.values().stream()
            .flatMap(List::stream)
            .filter(result -> result.completion().index() < prefix.size())
            .toList());
  }

  /** Returns a node that is suspected but never responded, if there is one. */
  Optional<String> unknownNode() {
    return results.entrySet().stream()
        .filter(node -> node.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the faults that definitely kept a node down until the nemesis healed them. */
  List<NodeFault> deaths() {
    return faults.stream().filter(fault -> fault.how() == How.DOWN).toList();
  }

  /**
   * Returns the time from which a node is known to be running after a heal. A restart may be slow,
   * so if requests failed meanwhile, this is the time of its first response. Returns {@link
   * Long#MAX_VALUE} if it never responded.
   */
  long runsSince(String node, long healed) {
    Long failure = failures.higher(healed);
    return results.getOrDefault(node, List.of()).stream()
        .filter(result -> result.begin() > healed)
        .findFirst()
        .map(first -> failure != null && failure < first.end() ? first.end() : healed)
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Returns the intervals in which a node could not monitor others: from the start of each of its
   * faults until it ran again. A partitioned node still notices that others are silent.
   */
  NavigableMap<Long, Long> absences(String node) {
    var absences = new TreeMap<Long, Long>();
    long back = 0;
    for (NodeFault fault : faults) {
      if (fault.node().equals(node) && fault.how() != How.CUT_OFF) {
        back = Math.max(back, runsSince(node, fault.healed()));
        absences.put(fault.asked(), back);
      }
    }
    return absences;
  }

  /** Returns since when, as of {@code time}, a node with these absences could observe a crash. */
  static long watchesSince(NavigableMap<Long, Long> absences, NodeFault death, long time) {
    var last = absences.floorEntry(time);
    return last == null ? death.done() : Math.max(death.done(), last.getValue());
  }

  /** Returns whether a node was running, however slowly, for the whole interval. */
  boolean isAlive(String node, long from, long to) {
    return faults.stream()
        .filter(fault -> fault.node().equals(node))
        .filter(fault -> fault.how() == How.DOWN || fault.how() == How.DISTURBED)
        .noneMatch(fault -> fault.meets(from, to));
  }
}
