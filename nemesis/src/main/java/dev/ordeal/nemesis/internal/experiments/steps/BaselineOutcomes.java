package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How the operations of a session have ended before its first fault. This class is mutable. */
final class BaselineOutcomes {
  /** For each function, outcome and cause of a response, the nodes that have sent it. */
  private final Map<List<Object>, Set<String>> senders = new HashMap<>();

  /** For each function, the nodes at which it has succeeded. */
  private final Map<String, Set<String>> serving = new HashMap<>();

  /** For each node and function, the number of responses, and of rejections and errors. */
  private final Map<List<String>, Tally> tallies = new HashMap<>();

  private int count;

  /** The responses to one function, and the rejections and errors among them. */
  record Tally(int responses, int refusals) {
    static final Tally NONE = new Tally(0, 0);

    static Tally of(Op response) {
      return new Tally(1, response.cause() == null ? 0 : 1);
    }

    Tally plus(Tally other) {
      return new Tally(responses + other.responses, refusals + other.refusals);
    }

    /** Returns whether chance does not explain its higher share, by a z-test of two proportions. */
    boolean exceeds(Tally usual) {
      double pooled = plus(usual).share();
      double variance = pooled * (1 - pooled) * (1.0 / responses + 1.0 / usual.responses);
      return share() - usual.share() > Thresholds.REFUSAL_DEVIATIONS * Math.sqrt(variance);
    }

    private double share() {
      return (double) refusals / responses;
    }
  }

  void add(Op response, String node) {
    count++;
    tallies.merge(List.of(node, response.f()), Tally.of(response), Tally::plus);
    senders.computeIfAbsent(ending(response), any -> new HashSet<>()).add(node);
    if (response.type() == Op.Type.OK) {
      serving.computeIfAbsent(response.f(), any -> new HashSet<>()).add(node);
    }
  }

  /** Returns the number of responses. */
  int count() {
    return count;
  }

  /** Returns the responses to a function at the nodes that serve it. */
  Tally whileServing(String f) {
    return serving.getOrDefault(f, Set.of()).stream()
        .map(node -> tallies.getOrDefault(List.of(node, f), Tally.NONE))
        .reduce(Tally.NONE, Tally::plus);
  }

  /** Returns one of some functions that fails significantly more often here than usual. */
  Optional<String> failingMoreThan(BaselineOutcomes usual, Set<String> functions) {
    return functions.stream()
        .filter(f -> whileServing(f).exceeds(usual.whileServing(f)))
        .findFirst();
  }

  /** Returns whether any node ends operations like this one without faults. */
  boolean has(Op end) {
    return end.type() == Op.Type.OK || senders.containsKey(ending(end));
  }

  /** Returns whether a node that serves its function does so, unlike a standby that rejects all. */
  boolean hasWhileServing(Op end) {
    return end.type() == Op.Type.OK
        || senders.getOrDefault(ending(end), Set.of()).stream()
            .anyMatch(serving.getOrDefault(end.f(), Set.of())::contains);
  }

  private static List<Object> ending(Op end) {
    return List.of(end.f(), end.type(), String.valueOf(end.cause()));
  }
}
