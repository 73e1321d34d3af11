package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.Op;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's report of the current leader. It was true at some instant between the request and the
 * response.
 *
 * @param node the responding node
 * @param leader the leader that it reports; null if there is none or the node does not know it
 * @param term the leader's term; null if the system has no terms
 * @param asked the invocation
 * @param told the completion
 */
record Answer(String node, @Nullable String leader, @Nullable Long term, Op asked, Op told) {

  /** Returns all leader reports of a history. */
  static List<Answer> in(Reading reading) {
    return reading
        .answered()
        .map(operation -> of(operation.invoke(), operation.completion().orElseThrow()))
        .toList();
  }

  private static Answer of(Op asked, Op told) {
    var value = (Map<?, ?>) told.value();
    if (value == null) {
      throw new IllegalStateException("a leader response must be a map, but was " + told);
    }
    Object leader = value.get("leader");
    return new Answer(
        String.valueOf(value.get("node")),
        leader == null ? null : String.valueOf(leader),
        value.get("term") instanceof Long number ? number : null,
        asked,
        told);
  }

  /** Returns whether the node reports itself as leader. */
  boolean isClaim() {
    return node.equals(leader);
  }

  long begin() {
    return asked.time();
  }

  long end() {
    return told.time();
  }

  /** Returns the invocations and completions of the reports, in history order. */
  static List<Op> witness(Stream<Answer> answers) {
    return answers
        .flatMap(answer -> Stream.of(answer.asked, answer.told))
        .distinct()
        .sorted(Comparator.comparing(Op::index))
        .toList();
  }
}
