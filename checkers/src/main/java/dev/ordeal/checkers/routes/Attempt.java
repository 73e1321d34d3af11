package dev.ordeal.checkers.routes;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One attempt by a node to reach another node through the network under test, as recorded for the
 * routing checker.
 *
 * @param from the source node
 * @param to the destination node
 * @param way the reported path; empty if it is unknown or the destination was not reached
 * @param asked the invocation
 * @param told the completion
 */
record Attempt(String from, String to, boolean isReached, List<String> way, Op asked, Op told) {

  /** Returns the attempt, or empty if the operation did not complete or its source is unknown. */
  static Optional<Attempt> of(Operation operation) {
    return operation.completion().flatMap(told -> of(operation.invoke(), told));
  }

  private static Optional<Attempt> of(Op asked, Op told) {
    if (!(told.value() instanceof Map<?, ?> value)
        || !(value.get("from") instanceof String from)
        || !(value.get("to") instanceof String to)) {
      return Optional.empty();
    }
    List<String> way =
        value.get("way") instanceof List<?> nodes
            ? nodes.stream().map(String::valueOf).toList()
            : List.of();
    return Optional.of(new Attempt(from, to, told.type() == Op.Type.OK, way, asked, told));
  }

  /** Returns a node that the path visits twice, if there is one. */
  Optional<String> repeated() {
    var seen = new HashSet<String>();
    return way.stream().filter(node -> !seen.add(node)).findFirst();
  }

  /** Returns whether the attempt failed without any response from the source node. */
  boolean isUnanswered() {
    FailureCause cause = told.cause();
    return cause != null && !cause.isResponse();
  }

  Interval time() {
    return new Interval(begin(), end());
  }

  long begin() {
    return asked.time();
  }

  long end() {
    return told.time();
  }
}
