package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that no two nodes ever led in the same term, which Raft calls election safety. Only a
 * node's reports about itself prove a violation, because a follower may name a candidate, or
 * combine a new term with the previous leader.
 */
final class OnePerTerm {

  private OnePerTerm() {}

  static Verdict judge(List<PollResult> results) {
    var leaders = new HashMap<Long, PollResult>();
    for (PollResult result : results) {
      Budget.spend(1);
      if (result.isClaim()) {
        if (result.term() == null) {
          return Verdict.unknown(
              Gap.Cause.UNREADABLE_HISTORY,
              result.node()
                  + " reports itself as leader without a term: return {node, leader, term}");
        }
        PollResult first = leaders.putIfAbsent(result.term(), result);
        if (first != null && !first.node().equals(result.node())) {
          String because =
              "%s and %s both lead in term %d"
                  .formatted(first.node(), result.node(), result.term());
          var witness = PollResult.witness(Stream.of(first, result));
          return Verdict.of(List.of(new Anomaly("two-leaders-in-one-term", because, witness)));
        }
      }
    }
    var valid = Verdict.valid().withStats(Map.of("terms", (long) leaders.size()));
    return contradiction(results, leaders)
        .map(doubt -> Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, doubt))
        .orElse(valid);
  }

  /**
   * Describes a follower that keeps naming a second leader for a term, while that leader does not
   * respond. A brief report may name a candidate that lost.
   */
  private static Optional<String> contradiction(
      List<PollResult> results, Map<Long, PollResult> claims) {
    var leaders = new HashMap<>(claims);
    // For each leader: the first report of each follower and term since its latest response.
    var unconfirmed = new HashMap<String, Map<List<Object>, PollResult>>();
    for (PollResult result : results) {
      unconfirmed.remove(result.node());
      String leader = result.leader();
      Long term = result.term();
      if (leader == null || term == null) {
        continue;
      }
      PollResult first =
          unconfirmed
              .computeIfAbsent(leader, any -> new HashMap<>())
              .computeIfAbsent(List.of(result.node(), term), any -> result);
      if (result.begin() - first.end() < Thresholds.CANDIDACY.toNanos()) {
        continue;
      }
      PollResult other = leaders.putIfAbsent(term, result);
      if (other != null && !leader.equals(other.leader())) {
        return Optional.of(
            ("%s reports %s as leader of term %d, but %s reports %s: let clients reach both"
                    + " leaders, and return the term in which the reported leader was elected")
                .formatted(result.node(), leader, term, other.node(), other.leader()));
      }
    }
    return Optional.empty();
  }
}
