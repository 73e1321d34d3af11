package dev.ordeal.checkers.internal.liveness;

import dev.ordeal.checkers.Gap;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds operations that keep failing in the final phase although their nodes otherwise work.
 * Examples are reads of one key at one node, or writes at all nodes. Such failures leave the final
 * state unverified, so they are reported as evidence gaps. Requests that the system explicitly
 * rejects do not count, because that may be by design.
 */
final class FailingOperations {
  private static final int ATTEMPTS = 3;

  private final History history;
  private final NodeResponses responses;
  private final long recovery;
  private final int[] completions;
  private final Set<Integer> working = new HashSet<>();

  /**
   * Reads the end of a history.
   *
   * @param lastFault the position of the op that healed the last fault, or -1
   * @param recovery the recovery time in nanoseconds
   */
  FailingOperations(
      History history, NodeResponses responses, int lastFault, int finalHeal, long recovery) {
    this.history = history;
    this.responses = responses;
    this.recovery = recovery;
    completions = completedAfter(finalHeal).toArray();
    completedAfter(lastFault).filter(this::isOk).forEach(at -> working.add(responses.node(at)));
  }

  private IntStream completedAfter(int position) {
    return IntStream.range(position + 1, history.size())
        .filter(at -> responses.node(at) >= 0 && history.type(at).completes())
        .filter(at -> history.partner(at) > position);
  }

  /** Returns the first such gap. */
  Optional<Gap> gap() {
    return atOneNode().or(this::atAllNodes);
  }

  private Optional<Gap> atOneNode() {
    var failures = new LinkedHashMap<List<Object>, List<Integer>>();
    for (int at : completions) {
      var request =
          Arrays.<Object>asList(
              responses.node(at),
              history.f(at),
              String.valueOf(history.value(history.partner(at))));
      if (isOk(at)) {
        failures.remove(request);
      } else if (working.contains(responses.node(at))) {
        failures.computeIfAbsent(request, any -> new ArrayList<>()).add(at);
      }
    }
    return failures.values().stream()
        .map(this::sinceRecovery)
        .filter(streak -> isLasting(streak, recovery / 2))
        .findFirst()
        .map(streak -> gap(responses.nodes().get(responses.node(streak.get(0))), streak));
  }

  private Optional<Gap> atAllNodes() {
    var streak = new ArrayList<Integer>();
    for (int at : completions) {
      if (isOk(at)) {
        streak.clear();
      } else {
        streak.add(at);
      }
    }
    long nodes = streak.stream().map(responses::node).distinct().count();
    return nodes == responses.nodes().size() && isLasting(streak, recovery / 4)
        ? Optional.of(gap("every node", streak))
        : Optional.empty();
  }

  private boolean isLasting(List<Integer> streak, long length) {
    return streak.size() >= ATTEMPTS
        && history.time(streak.get(streak.size() - 1)) - history.time(streak.get(0)) >= length
        && streak.stream().filter(at -> history.cause(at) != FailureCause.REJECTED).count() * 2
            > streak.size();
  }

  /** Connections that a node refused before it recovered and responded do not count. */
  private List<Integer> sinceRecovery(List<Integer> streak) {
    return responses.isResponse(streak.get(streak.size() - 1))
        ? streak.stream().dropWhile(at -> history.cause(at) == FailureCause.NOT_SENT).toList()
        : streak;
  }

  private Gap gap(String where, List<Integer> streak) {
    Op last = history.get(streak.get(streak.size() - 1));
    Object input = history.value(history.partner(last.index()));
    return new Gap(
        Gap.Cause.NODE_NOT_RECOVERED,
        ("On %s, %d consecutive attempts failed from %s to %s, when no fault was active; the last"
                + " was %s%s: %s.")
            .formatted(
                where,
                streak.size(),
                Notation.moment(history.time(streak.get(0))),
                Notation.moment(last.time()),
                last.f(),
                input == null ? "" : " " + Notation.value(input),
                last.error()));
  }

  private boolean isOk(int completion) {
    return history.type(completion) == Op.Type.OK;
  }
}
