package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/**
 * A change of the leader or of the term.
 *
 * @param deposed the previous leader
 * @param lastClaim the earliest time of its last claim
 * @param nextResponse when that node first responded after its last claim, or {@link
 *     Long#MAX_VALUE}
 * @param winner the first claim of the new leader
 * @param faults the faults that may have been active when the previous leader lost its leadership
 */
record Election(
    String deposed,
    long lastClaim,
    long nextResponse,
    PollResult winner,
    List<AppliedFault> faults) {

  /**
   * Returns the elections after the first. Without terms, a node is also elected again if it leads
   * after a crash, or after it has denied leading.
   */
  static List<Election> in(List<PollResult> results, List<AppliedFault> faults) {
    var responses = new HashMap<String, TreeSet<Long>>();
    for (PollResult result : results) {
      responses.computeIfAbsent(result.node(), any -> new TreeSet<>()).add(result.end());
    }
    var offices = Office.possible(results, faults.stream().filter(AppliedFault::isCrash).toList());
    var elections = new ArrayList<Election>();
    for (int at = 1; at < offices.size(); at++) {
      PollResult last = offices.get(at - 1).last();
      PollResult winner = offices.get(at).first();
      if (winner.term() == null
          || !Objects.equals(winner.term(), last.term())
          || !winner.node().equals(last.node())) {
        Long next = Objects.requireNonNull(responses.get(last.node())).higher(last.end());
        elections.add(of(last, next == null ? Long.MAX_VALUE : next, winner, faults));
      }
    }
    return elections;
  }

  private static Election of(
      PollResult last, long next, PollResult winner, List<AppliedFault> faults) {
    Budget.spend(faults.size());
    long from = Math.min(last.begin(), winner.begin());
    long to = Math.min(next, winner.end());
    return new Election(
        last.node(),
        last.begin(),
        next,
        winner,
        faults.stream().filter(one -> one.overlaps(from, to)).toList());
  }
}
