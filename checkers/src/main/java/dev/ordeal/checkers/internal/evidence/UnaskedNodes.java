package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.NodeFault;
import dev.ordeal.checkers.NodeFault.How;
import dev.ordeal.checkers.facts.internal.shared.RunFacts;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.Observers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Detects clients that do not use the nodes of the trial: all their operations succeed even while
 * no node is running. Such a run cannot show that the system tolerates any fault.
 *
 * <p>A client that uses only one function may be reading from a cache, and is not reported.
 */
public final class UnaskedNodes {
  /** Fewer operations may have been served before the crash, and recorded after it. */
  private static final int ENOUGH = 10;

  private static final int FUNCTIONS = 2;

  private UnaskedNodes() {}

  /** An interval, in nanoseconds since the run began. */
  private record Span(long from, long to) {

    Optional<Span> and(Span other) {
      var both = new Span(Math.max(from, other.from), Math.min(to, other.to));
      return both.from < both.to ? Optional.of(both) : Optional.empty();
    }

    boolean contains(long begin, long end) {
      return from <= begin && end <= to;
    }
  }

  /** Returns a finding if clients do not use the nodes. */
  public static Evidence check(RunFacts facts) {
    return gap(facts.history(), facts.nodes())
        .map(text -> Evidence.missing(Gap.Cause.NODES_BYPASSED, "", text))
        .orElse(Evidence.none());
  }

  /**
   * Returns the text of a gap if clients do not use the nodes.
   *
   * @param nodes the names of the nodes that clients connect to
   */
  public static Optional<String> gap(History history, List<String> nodes) {
    var silences = silences(history, nodes);
    var functions = new HashSet<String>();
    int number = 0;
    long first = 0;
    for (int at = 0; at < history.size() && !silences.isEmpty(); at++) {
      int end = history.partner(at);
      if (history.type(at) != Op.Type.INVOKE || !Observers.isLoad(history, at) || end < 0) {
        continue;
      }
      long from = history.time(at);
      long to = history.time(end);
      if (silences.stream().anyMatch(silence -> silence.contains(from, to))) {
        if (history.type(end) != Op.Type.OK) {
          return Optional.empty();
        }
        first = number == 0 ? from : first;
        number++;
        functions.add(history.f(at));
      }
    }
    return number < ENOUGH || functions.size() < FUNCTIONS
        ? Optional.empty()
        : Optional.of(words(number, first));
  }

  private static String words(int number, long first) {
    return String.format(
        Locale.ROOT,
        "All %d operations that ran while every node was down succeeded, the first at %.3fs, so the"
            + " clients do not use the nodes: connect them to node.address().",
        number,
        first / 1e9);
  }

  /** Returns the periods in which all nodes were certainly down. */
  private static List<Span> silences(History history, List<String> nodes) {
    if (nodes.isEmpty()) {
      return List.of();
    }
    var faults = NodeFault.of(history, Set.copyOf(nodes));
    var silences = List.of(new Span(0, Long.MAX_VALUE));
    for (String node : nodes) {
      var both = new ArrayList<Span>();
      for (NodeFault fault : faults) {
        if (fault.how() == How.DOWN && fault.node().equals(node)) {
          var down = new Span(fault.done(), fault.healing());
          silences.forEach(silence -> silence.and(down).ifPresent(both::add));
        }
      }
      silences = List.copyOf(both);
    }
    return silences;
  }
}
