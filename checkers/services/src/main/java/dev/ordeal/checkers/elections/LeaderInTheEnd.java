package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.progress.EarlierPhase;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the nodes agree on one leader within a time bound after the final heal.
 *
 * <p>The nodes agree when, according to their latest responses, one node leads and no node reports
 * a different leader. Agreement comes too late once every node has responded to a request sent
 * after the deadline, unless the nodes that responded in time agreed at the deadline. A node that
 * reports no leader does not disagree, because some systems notify only the leader.
 *
 * <p>A slow node delays that decision. The verdict is therefore inconclusive if the nodes that did
 * respond lacked an agreement for longer than the bound, or at the end of the history. An agreement
 * lasts only while the leader confirms it.
 *
 * @param within the time bound in nanoseconds
 */
record LeaderInTheEnd(long within) {

  Verdict judge(History history, List<PollResult> results) {
    var begin = EndPhase.begin(history);
    if (begin.isEmpty()) {
      return EndPhase.isCalm(history)
          ? EarlierPhase.skippedUnlessFailed(
              history,
              prefix ->
                  judge(
                      prefix,
                      results.stream()
                          .filter(one -> one.completion().index() < prefix.size())
                          .toList()))
          : EndPhase.untold("whether a leader is elected");
    }
    Op heal = history.get(begin.getAsInt());
    var nodes =
        results.stream().map(PollResult::node).collect(Collectors.toCollection(TreeSet::new));
    // Without recorded nodes, as in an imported history, the responding nodes are all there are.
    Optional<Integer> recorded = FinalHeal.in(history).map(one -> one.nodes().size());
    boolean isComplete = recorded.map(count -> count > 0 && nodes.size() >= count).orElse(true);
    var afterHeal =
        results.stream().filter(one -> one.invocation().index() > heal.index()).toList();
    if (isComplete) {
      var tooLate = lateLeader(history, heal, afterHeal, recorded.orElse(1));
      if (tooLate.isPresent()) {
        return Verdict.of(List.of(tooLate.get()));
      }
    }
    var latest = new TreeMap<String, PollResult>();
    var late = new TreeSet<String>();
    boolean wasAgreedAtDeadline = false;
    for (PollResult result : afterHeal) {
      update(latest, result);
      if (result.end() <= heal.time() + within) {
        wasAgreedAtDeadline = isAgreed(latest.values());
      }
      if (latest.size() == nodes.size() && isAgreed(latest.values())) {
        return longDisagreement(heal, afterHeal)
            .map(doubt -> Verdict.unknown(Gap.Cause.FINAL_STATE_UNKNOWN, doubt))
            .orElseGet(() -> agreed(result.end() - heal.time()));
      }
      boolean isNew = result.begin() > heal.time() + within && late.add(result.node());
      if (isNew && late.size() == nodes.size() && !wasAgreedAtDeadline) {
        return disagreed(heal, latest, isComplete);
      }
    }
    nodes.removeAll(late);
    if (nodes.isEmpty()) {
      return Verdict.unknown(
          Gap.Cause.FINAL_STATE_UNKNOWN, longDisagreement(heal, afterHeal).orElseThrow());
    }
    return Verdict.unknown(
        Gap.Cause.FINAL_STATE_UNKNOWN,
        ("the nodes have not yet agreed on a leader, and there is no response from %s more than %s"
                + " after the final heal")
            .formatted(String.join(", ", nodes), seconds()));
  }

  /** Keeps a node's latest response. A slow one may arrive after that to a later request. */
  private static void update(Map<String, PollResult> latest, PollResult result) {
    Budget.spend(1);
    latest.merge(result.node(), result, (one, next) -> next.begin() < one.begin() ? one : next);
  }

  /** Describes a time without agreement among the responding nodes that is too long, or final. */
  private Optional<String> longDisagreement(Op heal, List<PollResult> afterHeal) {
    var latest = new TreeMap<String, PollResult>();
    long since = heal.time();
    boolean isAgreed = false;
    for (PollResult result : afterHeal) {
      if (result.end() - since > within + Thresholds.LEADER_GRACE.toNanos()) {
        return Optional.of(
            ("clients saw no agreement on a leader from %s until at least %s, longer than the bound"
                    + " of %s, but some nodes responded too late to prove a violation: read the"
                    + " nodes' logs, and give clients a timeout well below the bound")
                .formatted(Notation.moment(since), Notation.moment(result.end()), seconds()));
      }
      update(latest, result);
      isAgreed = isAgreed(latest.values());
      if (isAgreed) {
        since =
            latest.values().stream()
                .filter(PollResult::isClaim)
                .mapToLong(PollResult::end)
                .reduce(since, Math::max);
      }
    }
    return isAgreed
        ? Optional.empty()
        : Optional.of(
            ("the nodes agreed on a leader after the final heal, but no longer from %s to the end"
                    + " of the run: look in their logs for why the leader changed without a fault")
                .formatted(Notation.moment(since)));
  }

  /**
   * Reports a first leader that appears long after the deadline. It is too late, even if all agree
   * on it at once, if it denied leading after the deadline. It also is if it failed a request then,
   * unless a follower had already named it.
   *
   * @param nodes the number of nodes with a client; with 1, every client's failures count
   */
  private Optional<Anomaly> lateLeader(
      History history, Op heal, List<PollResult> afterHeal, int nodes) {
    long deadline = heal.time() + within;
    var first =
        afterHeal.stream()
            .filter(PollResult::isClaim)
            .min(Comparator.comparingLong(PollResult::begin));
    if (first.isEmpty() || first.get().begin() <= deadline + Thresholds.LEADER_GRACE.toNanos()) {
      return Optional.empty();
    }
    PollResult claim = first.get();
    boolean wasNamed =
        afterHeal.stream()
            .anyMatch(one ->
                claim.node().equals(one.leader())
                    && one.begin() <= deadline + Thresholds.LEADER_GRACE.toNanos());
    var clients = ClientNodes.unnamed(nodes);
    var failures =
        history
            .clientOps()
            .filter(op -> op.cause() != null && !wasNamed)
            .filter(op ->
                clients.indexOf(op.process()) == clients.indexOf(claim.invocation().process()));
    var denials = afterHeal.stream().filter(one -> one.node().equals(claim.node()));
    String because =
        "there is no leader %s after the final heal: the first is %s, at %s"
            .formatted(seconds(), claim.node(), Notation.moment(claim.end()));
    return Stream.concat(denials.map(PollResult::completion), failures)
        .filter(op -> op.time() < claim.begin() && history.invocation(op).time() > deadline)
        .findFirst()
        .map(late ->
            List.of(heal, history.invocation(late), late, claim.invocation(), claim.completion()))
        .map(witness -> new Anomaly("no-leader", because, witness));
  }

  private static boolean isAgreed(Collection<PollResult> results) {
    return results.stream().filter(PollResult::isClaim).count() == 1
        && results.stream().map(PollResult::leader).filter(one -> one != null).distinct().count()
            == 1;
  }

  private static Verdict agreed(long after) {
    long millis = Duration.ofNanos(after).toMillis();
    String reason = "the nodes agree on a leader " + millis + " ms after the final heal";
    return new Verdict(
        Validity.VALID,
        List.of(),
        reason,
        Evidence.none(),
        Map.of("agreed-after-ms", millis),
        Map.of());
  }

  /** Reports the disagreement, unless a node that never responded may be the leader. */
  private Verdict disagreed(Op heal, Map<String, PollResult> latest, boolean isComplete) {
    for (PollResult result : latest.values()) {
      if (result.leader() != null && !latest.containsKey(result.leader())) {
        return Verdict.unknown(
            Gap.Cause.CHECK_UNDECIDED,
            ("%s reports %s as leader, but no node of that name responded: check that a client"
                    + " reaches it, and that the fields node and leader use the same names")
                .formatted(result.node(), result.leader()));
      }
    }
    return isComplete || latest.values().stream().anyMatch(PollResult::isClaim)
        ? Verdict.of(List.of(anomaly(heal, latest.values())))
        : Verdict.unknown(
            Gap.Cause.CHECK_UNDECIDED,
            ("none of %s leads %s after the final heal, but a node that never responded may: check"
                    + " that a client reaches every node")
                .formatted(String.join(", ", latest.keySet()), seconds()));
  }

  private Anomaly anomaly(Op heal, Collection<PollResult> results) {
    var leaders = results.stream().filter(PollResult::isClaim).map(PollResult::node).toList();
    String description =
        results.stream()
            .map(result -> result.node() + " reports " + Objects.toString(result.leader(), "none"))
            .collect(Collectors.joining(", "));
    String after = " " + seconds() + " after the final heal: " + description;
    var witness = Stream.concat(Stream.of(heal), PollResult.witness(results.stream()).stream());
    return leaders.isEmpty()
        ? new Anomaly("no-leader", "there is no leader" + after, witness.toList())
        : new Anomaly(
            "divergent-leaders", "the nodes disagree about the leader" + after, witness.toList());
  }

  private String seconds() {
    return Duration.ofNanos(within).toMillis() / 1e3 + " s";
  }
}
