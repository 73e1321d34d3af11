package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.shared.FinalHeal;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a leader election test had the faults and the responses to reveal a violation. */
final class ElectionEvidence {
  private final Set<String> nodes;
  private final List<Election> elections;

  private ElectionEvidence(List<Answer> answers, List<AppliedFault> faults) {
    nodes = answers.stream().map(Answer::node).collect(Collectors.toSet());
    elections = Election.in(answers, faults);
  }

  /**
   * Returns the evidence that a history lacks. A history without faults needs no election.
   *
   * @param isExclusive whether a deposed leader must step down before its successor leads
   */
  static Evidence of(
      History history, List<Answer> answers, List<AppliedFault> faults, boolean isExclusive) {
    if (FinalHeal.in(history).filter(heal -> heal.nodes().isEmpty()).isPresent()) {
      return Evidence.missing(
          Gap.Cause.NODE_UNUSED,
          "",
          "There are fewer clients than nodes, so a second leader may have gone unseen: raise"
              + " .concurrency(...) to at least the number of nodes.");
    }
    var evidence = new ElectionEvidence(answers, faults);
    if (!faults.isEmpty() && !evidence.hasForcedElection()) {
      return Evidence.missing(
          Gap.Cause.FAULT_TOO_WEAK,
          "leader",
          "No fault forced an election: stop or isolate the leader for longer than its election"
              + " timeout.");
    }
    return isExclusive && evidence.areIsolatedLeadersSilent()
        ? Evidence.missing(
            Gap.Cause.CHECK_UNDECIDED,
            "",
            "No leader that a network fault deposed responded during that fault, so a split brain"
                + " may have gone unseen: keep client links intact, and return the node's own view"
                + " without waiting for a quorum.")
        : Evidence.none();
  }

  /**
   * Returns whether a leader lost its leadership while a fault stopped or isolated it. A milder
   * fault may only coincide with an election, so it counts if no election began without one.
   */
  private boolean hasForcedElection() {
    return elections.stream()
            .anyMatch(
                one ->
                    onLeader(one)
                        .filter(fault -> hits(fault, one.deposed()))
                        .anyMatch(fault -> stops(fault) || fault.has(FaultTrait.CUTS_LINKS)))
        || (!elections.isEmpty()
            && elections.stream().allMatch(one -> onLeader(one).findAny().isPresent()));
  }

  /** Returns whether network faults replaced running leaders, but none was seen to step down. */
  private boolean areIsolatedLeadersSilent() {
    boolean isAnySilent = false;
    for (Election election : elections) {
      long heal =
          onLeader(election)
              .filter(fault -> fault.has(FaultTrait.AFFECTS_LINKS))
              .mapToLong(fault -> fault.healing().time())
              .reduce(Long.MIN_VALUE, Math::max);
      if (election.winner().end() < heal && onLeader(election).noneMatch(ElectionEvidence::stops)) {
        if (election.nextResponse() < heal) {
          return false;
        }
        isAnySilent = true;
      }
    }
    return isAnySilent;
  }

  /**
   * A fault that is aimed at other nodes does not count, although it affects links to the leader.
   */
  private Stream<AppliedFault> onLeader(Election election) {
    return election.faults().stream()
        .filter(fault -> fault.targets().mayAffect(election.deposed()))
        .filter(
            fault ->
                hits(fault, election.deposed())
                    || nodes.stream().noneMatch(node -> hits(fault, node)));
  }

  private boolean hits(AppliedFault fault, String node) {
    return fault.targets().hit(node, nodes.size());
  }

  private static boolean stops(AppliedFault fault) {
    return fault.isCrash()
        || fault.has(FaultTrait.KEEPS_DOWN)
        || fault.has(FaultTrait.SUSPENDS_PROCESS);
  }
}
