package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.Op;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's report of the current leader. It was true at some instant between {@code begin} and the
 * response.
 *
 * @param node the responding node
 * @param leader the leader that it reports; null if there is none or the node does not know it
 * @param term the leader's term; null if the system has no terms
 * @param invocation the invocation
 * @param completion the completion
 * @param begin the earliest time at which the node can have read the request
 */
record PollResult(
    String node,
    @Nullable String leader,
    @Nullable Long term,
    Op invocation,
    Op completion,
    long begin) {

  /** Returns all leader reports of a history. */
  static List<PollResult> in(Reading reading, List<AppliedFault> faults) {
    var pauses =
        faults.stream()
            .filter(fault -> fault.has(FaultTrait.SUSPENDS_PROCESS) && fault.isConfirmed())
            .toList();
    return reading
        .answered()
        .map(operation -> of(operation.invoke(), operation.completion().orElseThrow(), pauses))
        .toList();
  }

  private static PollResult of(Op invocation, Op completion, List<AppliedFault> pauses) {
    var value = (Map<?, ?>) completion.value();
    if (value == null) {
      throw new IllegalStateException("a leader response must be a map, but was " + completion);
    }
    Object leader = value.get("leader");
    String node = String.valueOf(value.get("node"));
    return new PollResult(
        node,
        leader == null ? null : String.valueOf(leader),
        value.get("term") instanceof Long number ? number : null,
        invocation,
        completion,
        earliestRead(node, invocation, completion, pauses));
  }

  /** A request that is sent to a paused node is read only when the pause has ended. */
  private static long earliestRead(
      String node, Op invocation, Op completion, List<AppliedFault> pauses) {
    Budget.spend(pauses.size());
    long earliest = invocation.time();
    for (AppliedFault pause : pauses) {
      long resumed =
          Math.min(
              pause.healing().time(),
              pause
                  .impact()
                  .expiry()
                  .map(time -> pause.began().time() + time.toNanos())
                  .orElse(Long.MAX_VALUE));
      if (pause.targets().nodes().contains(node)
          && pause.applied().time() < invocation.time()
          && resumed <= completion.time()) {
        earliest = Math.max(earliest, resumed);
      }
    }
    return earliest;
  }

  /** Returns whether the node reports itself as leader. */
  boolean isClaim() {
    return node.equals(leader);
  }

  long end() {
    return completion.time();
  }

  /** Returns the invocations and completions of the reports, in history order. */
  static List<Op> witness(Stream<PollResult> results) {
    return results
        .flatMap(result -> Stream.of(result.invocation, result.completion))
        .distinct()
        .sorted(Comparator.comparingInt(Op::index))
        .toList();
  }
}
