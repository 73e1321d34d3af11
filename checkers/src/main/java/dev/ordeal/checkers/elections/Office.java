package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Budget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
record Office(Answer first, Answer last) {
  /** The minimum time that two consecutive elections are assumed to take. */
  static final long TWO_ELECTIONS = Duration.ofMillis(500).toNanos();

  /**
   * Returns the periods of leadership that these responses show.
   *
   * @param maxGap the nanoseconds within which two responses without a term belong to one period
   */
  static List<Office> in(List<Answer> answers, long maxGap) {
    var offices = new ArrayList<Office>();
    var open = new HashMap<String, Office>();
    var denials = new Denials(answers);
    for (Answer answer : answers) {
      Budget.spend(1);
      if (answer.isClaim()) {
        Office office = open.get(answer.node());
        if (office != null && office.isContinuedBy(answer, denials, maxGap)) {
          open.put(answer.node(), new Office(office.first, answer));
        } else {
          Stream.ofNullable(office).forEach(offices::add);
          open.put(answer.node(), new Office(answer, answer));
        }
      }
    }
    offices.addAll(open.values());
    offices.sort(Comparator.comparing(office -> office.first.told().index()));
    return offices;
  }

  private boolean isContinuedBy(Answer next, Denials denials, long maxGap) {
    return Objects.equals(last.term(), next.term())
        && (last.term() != null || next.end() - last.begin() < maxGap)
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

    Denials(List<Answer> answers) {
      for (int at = answers.size() - 1; at >= 0; at--) {
        Answer answer = answers.get(at);
        if (!answer.isClaim()) {
          var later = begins.computeIfAbsent(answer.node(), any -> new TreeMap<>());
          long earliest = later.isEmpty() ? Long.MAX_VALUE : later.firstEntry().getValue();
          later.put(answer.end(), Math.min(earliest, answer.begin()));
        }
      }
    }

    /** Returns whether the node may have stepped down between the two responses. */
    boolean mayLieBetween(Answer one, Answer next) {
      var ofNode = begins.get(one.node());
      var denial = ofNode == null ? null : ofNode.ceilingEntry(one.begin());
      return denial != null && denial.getValue() <= next.end();
    }
  }
}
