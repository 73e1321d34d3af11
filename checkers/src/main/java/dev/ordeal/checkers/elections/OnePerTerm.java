package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that no two nodes ever led in the same term, which Raft calls election safety. Only a
 * node's reports about itself count, because other nodes may learn of an election late.
 */
final class OnePerTerm {

  private OnePerTerm() {}

  static Verdict judge(List<Answer> answers) {
    var leaders = new HashMap<Long, Answer>();
    for (Answer answer : answers) {
      Budget.spend(1);
      if (answer.isClaim()) {
        if (answer.term() == null) {
          return Verdict.unknown(
              Gap.Cause.UNREADABLE_HISTORY,
              answer.node()
                  + " reports itself as leader without a term: return {node, leader, term}");
        }
        Answer first = leaders.putIfAbsent(answer.term(), answer);
        if (first != null && !first.node().equals(answer.node())) {
          String because =
              "%s and %s both lead in term %d"
                  .formatted(first.node(), answer.node(), answer.term());
          var witness = Answer.witness(Stream.of(first, answer));
          return Verdict.of(List.of(new Anomaly("two-leaders-in-one-term", because, witness)));
        }
      }
    }
    return Verdict.valid().withStats(Map.of("terms", (long) leaders.size()));
  }
}
