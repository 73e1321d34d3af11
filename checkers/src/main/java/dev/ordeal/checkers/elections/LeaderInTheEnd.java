package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FinalHeal;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
 * after the deadline. A node that reports no leader does not disagree, because some systems notify
 * only the leader.
 *
 * @param within the time bound in nanoseconds
 */
record LeaderInTheEnd(long within) {
  /** For how long after the deadline requests to the leader may fail, in nanoseconds. */
  private static final long GRACE = Duration.ofSeconds(1).toNanos();

  Verdict judge(History history, List<Answer> answers) {
    var begin = EndPhase.begin(history);
    if (begin.isEmpty()) {
      return EndPhase.isCalm(history)
          ? EndPhase.skipped()
          : EndPhase.untold("whether a leader is elected");
    }
    Op heal = history.get(begin.getAsInt());
    var nodes = answers.stream().map(Answer::node).collect(Collectors.toCollection(TreeSet::new));
    var unreachable = unreachableLeader(history, heal, answers);
    if (unreachable.isPresent()) {
      // With fewer clients than nodes, a client may have moved to the leader only then.
      return FinalHeal.in(history).filter(recorded -> recorded.nodes().isEmpty()).isPresent()
          ? Verdict.unknown(
              Gap.Cause.FINAL_STATE_UNKNOWN,
              ("no client reached the leader within %s after the final heal: use a client for each"
                      + " node")
                  .formatted(seconds()))
          : Verdict.of(List.of(unreachable.get()));
    }
    var latest = new TreeMap<String, Answer>();
    var late = new TreeSet<String>();
    for (Answer answer : answers) {
      Budget.spend(1);
      if (answer.asked().index() > heal.index()) {
        // A slow response may arrive after the response to a later request.
        latest.merge(answer.node(), answer, (one, next) -> next.begin() < one.begin() ? one : next);
        if (latest.size() == nodes.size() && isAgreed(latest.values())) {
          return agreed(answer.end() - heal.time());
        }
        boolean isNew = answer.begin() > heal.time() + within && late.add(answer.node());
        if (isNew && late.size() == nodes.size()) {
          return disagreed(heal, latest);
        }
      }
    }
    nodes.removeAll(late);
    return Verdict.unknown(
        Gap.Cause.FINAL_STATE_UNKNOWN,
        ("the nodes have not yet agreed on a leader, and there is no response from %s more than %s"
                + " after the final heal")
            .formatted(nodes.isEmpty() ? "any node" : String.join(", ", nodes), seconds()));
  }

  /** A leader that appears long after the deadline is too late, even if all agree on it at once. */
  private Optional<Anomaly> unreachableLeader(History history, Op heal, List<Answer> answers) {
    long deadline = heal.time() + within;
    var first =
        answers.stream()
            .filter(answer -> answer.isClaim() && answer.asked().index() > heal.index())
            .min(Comparator.comparing(Answer::begin))
            .filter(claim -> claim.begin() > deadline + GRACE);
    if (first.isEmpty()) {
      return Optional.empty();
    }
    Answer claim = first.get();
    String because =
        ("there is no leader %s after the final heal: requests failed until %s led at %s")
            .formatted(seconds(), claim.node(), Notation.moment(claim.end()));
    return history
        .clientOps()
        .filter(op -> op.cause() != null && op.time() < claim.begin())
        .filter(op -> history.invocation(op).time() > deadline)
        .findFirst()
        .map(
            failed ->
                List.of(heal, history.invocation(failed), failed, claim.asked(), claim.told()))
        .map(witness -> new Anomaly("no-leader", because, witness));
  }

  private static boolean isAgreed(Collection<Answer> answers) {
    return answers.stream().filter(Answer::isClaim).count() == 1
        && answers.stream().map(Answer::leader).filter(one -> one != null).distinct().count() == 1;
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

  /** Reports the disagreement, unless a reported leader never responded and so may really lead. */
  private Verdict disagreed(Op heal, Map<String, Answer> latest) {
    return latest.values().stream()
        .filter(answer -> answer.leader() != null && !latest.containsKey(answer.leader()))
        .findFirst()
        .map(
            answer ->
                Verdict.unknown(
                    Gap.Cause.CHECK_UNDECIDED,
                    ("%s reports %s as leader, but no node of that name responded: use a client"
                                + " for")
                            .formatted(answer.node(), answer.leader())
                        + " each node, and the same node names in the node and leader fields"))
        .orElseGet(() -> Verdict.of(List.of(anomaly(heal, latest.values()))));
  }

  private Anomaly anomaly(Op heal, Collection<Answer> answers) {
    var leaders = answers.stream().filter(Answer::isClaim).map(Answer::node).toList();
    String told =
        answers.stream()
            .map(answer -> answer.node() + " reports " + Notation.value(answer.leader()))
            .collect(Collectors.joining(", "));
    String after = " " + seconds() + " after the final heal: " + told;
    var witness = Stream.concat(Stream.of(heal), Answer.witness(answers.stream()).stream());
    return leaders.isEmpty()
        ? new Anomaly("no-leader", "there is no leader" + after, witness.toList())
        : new Anomaly(
            "divergent-leaders", "the nodes disagree about the leader" + after, witness.toList());
  }

  private String seconds() {
    return within / 1_000_000 / 1e3 + " s";
  }
}
