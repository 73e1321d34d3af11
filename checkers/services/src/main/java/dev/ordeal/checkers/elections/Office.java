package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * An uninterrupted period of leadership: from the first to the last response in which a node
 * reports itself as leader.
 *
 * <p>The node also counts as leader between two consecutive responses of this kind in two cases:
 * both responses have the same term, or they are too close together for the node to have lost and
 * regained leadership in two elections.
 *
 * @param first the first such response
 * @param last the last such response; equal to {@code first} if there is only one
 */
record Office(PollResult first, PollResult last) {

  /** Returns the periods of leadership that these responses prove. */
  static List<Office> proven(List<PollResult> results) {
    return in(
        results, (one, next) -> next.end() - one.begin() < Thresholds.TWO_ELECTIONS.toNanos());
  }

  /**
   * Returns the longest periods of leadership that these responses allow. Without terms, a period
   * ends only if the node denies leading, or a fault begins to affect it.
   */
  static List<Office> possible(List<PollResult> results, List<AppliedFault> faults) {
    return in(
        results,
        (one, next) -> {
          Budget.spend(faults.size());
          return faults.stream()
              .filter(fault -> fault.targets().mayAffect(one.node()))
              .noneMatch(fault ->
                  one.begin() <= fault.applied().time() && fault.began().time() <= next.end());
        });
  }

  /**
   * Returns the periods of leadership, in the order in which they began.
   *
   * @param continues whether two consecutive responses without a term belong to one period
   */
  static List<Office> in(List<PollResult> results, BiPredicate<PollResult, PollResult> continues) {
    var offices = new ArrayList<Office>();
    var open = new HashMap<String, Office>();
    var denials = new Denials(results);
    for (PollResult result : results) {
      Budget.spend(1);
      if (result.isClaim()) {
        Office office = open.get(result.node());
        if (office != null && office.isContinuedBy(result, denials, continues)) {
          open.put(result.node(), new Office(office.first, result));
        } else {
          Stream.ofNullable(office).forEach(offices::add);
          open.put(result.node(), new Office(result, result));
        }
      }
    }
    offices.addAll(open.values());
    offices.sort(Comparator.comparingInt(office -> office.first.completion().index()));
    return offices;
  }

  private boolean isContinuedBy(
      PollResult next, Denials denials, BiPredicate<PollResult, PollResult> continues) {
    return Objects.equals(last.term(), next.term())
        && (last.term() != null || continues.test(last, next))
        && !denials.mayLieBetween(last, next);
  }

  String node() {
    return first.node();
  }

  /** Returns whether the periods overlap, whenever within its interval each response was true. */
  boolean overlaps(Office other) {
    return first.end() < other.last.begin() && other.first.end() < last.begin();
  }

  /** The responses in which a node did not report itself as leader. */
  private static final class Denials {
    /**
     * For each node and time: the earliest start of a denial that had not completed before then.
     */
    private final Map<String, TreeMap<Long, Long>> begins = new HashMap<>();

    Denials(List<PollResult> results) {
      for (int at = results.size() - 1; at >= 0; at--) {
        PollResult result = results.get(at);
        if (!result.isClaim()) {
          var later = begins.computeIfAbsent(result.node(), any -> new TreeMap<>());
          long earliest = later.isEmpty() ? Long.MAX_VALUE : later.firstEntry().getValue();
          later.put(result.end(), Math.min(earliest, result.begin()));
        }
      }
    }

    /** Returns whether the node may have stepped down between the two responses. */
    boolean mayLieBetween(PollResult one, PollResult next) {
      var ofNode = begins.get(one.node());
      var denial = ofNode == null ? null : ofNode.ceilingEntry(one.begin());
      return denial != null && denial.getValue() <= next.end();
    }
  }
}
