package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.NodeFault;
import dev.ordeal.checkers.NodeFault.How;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Successes that no node can have given: if all goes on as before while none runs, clients do not
 * ask the nodes of the trial, and no fault can be shown to be borne.
 *
 * <p>Who only reads may have what it reads at hand, and is not suspected.
 */
public final class UnaskedNodes {
  /** Fewer may have been answered before, and noted after. */
  private static final int ENOUGH = 10;

  private static final int FUNCTIONS = 2;

  private UnaskedNodes() {}

  /** In nanoseconds since the trial began. */
  private record Span(long from, long to) {

    Optional<Span> and(Span other) {
      var both = new Span(Math.max(from, other.from), Math.min(to, other.to));
      return both.from < both.to ? Optional.of(both) : Optional.empty();
    }

    boolean contains(long begin, long end) {
      return from <= begin && end <= to;
    }
  }

  /**
   * A sentence, if there is something to say.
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
      if (history.type(at) != Op.Type.INVOKE || history.process(at) == Op.NEMESIS || end < 0) {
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
        "All %d operations that began and ended while no node ran were ok, the first at %.3fs, so"
            + " clients do not ask the nodes: let them connect to node.address().",
        number,
        first / 1e9);
  }

  /** When none of the nodes ran, for certain. */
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
