package dev.ordeal.checkers.elections;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a leader election test had the faults and the responses to reveal a violation. */
final class ElectionEvidence {

  private final Set<String> nodes;
  private final List<Election> elections;

  private ElectionEvidence(List<PollResult> results, List<AppliedFault> faults) {
    nodes = results.stream().map(PollResult::node).collect(Collectors.toSet());
    elections = Election.in(results, faults);
  }

  /**
   * Returns the evidence that a history lacks. A history without faults needs no election.
   *
   * @param isExclusive whether a deposed leader must step down before its successor leads
   */
  static Evidence of(
      History history, List<PollResult> results, List<AppliedFault> faults, boolean isExclusive) {
    if (FinalHeal.in(history).filter(heal -> heal.nodes().isEmpty()).isPresent()) {
      return Evidence.missing(
          Gap.Cause.NODE_UNUSED,
          "",
          "There are fewer clients than nodes, so a second leader may have gone unseen: raise"
              + " .concurrency(...) to at least the number of nodes.");
    }
    var evidence = new ElectionEvidence(results, faults);
    if (!faults.isEmpty() && !evidence.hasForcedElection()) {
      return Evidence.missing(
          Gap.Cause.FAULT_TOO_WEAK,
          "leader",
          "No fault on a leader forced an election: kill the leader, or pause or isolate it for"
              + " longer than its election timeout.");
    }
    return isExclusive ? evidence.ofExclusion(results, faults) : Evidence.none();
  }

  private Evidence ofExclusion(List<PollResult> results, List<AppliedFault> faults) {
    var unobserved = unobserved(faults);
    var isolated = elections.stream().filter(this::followsIsolation).toList();
    if (unobserved.isPresent()) {
      return undecided(unobserved.get());
    } else if (!faults.isEmpty() && isolated.isEmpty()) {
      return Evidence.missing(
          Gap.Cause.FAULT_TOO_WEAK,
          "leader",
          "No running leader was isolated until another node led, so nothing shows that it steps"
              + " down: partition each node from the rest in turn, for longer than an election"
              + " takes.");
    }
    long shortest =
        isolated.stream()
            .flatMapToLong(one -> resolution(one, results).stream())
            .min()
            .orElseGet(() -> usualResolution(results));
    String limit =
        "the polls could only see an overlap of %d ms or more"
            .formatted((long) Math.ceil(shortest / 1e6));
    return Evidence.of(
        List.of(
            Obligation.open(Obligation.Kind.CHECK, "for a brief split brain")
                .notApplicable(limit)));
  }

  /**
   * Returns whether the deposed leader was running, but cut off from its peers or from a store,
   * until its successor led. A shorter partition may only have coincided with a resignation.
   */
  private boolean followsIsolation(Election election) {
    String deposed = election.deposed();
    return !election.winner().node().equals(deposed)
        && election.faults().stream()
            .noneMatch(fault -> stops(fault) && fault.targets().mayAffect(deposed))
        && election.faults().stream()
            .filter(fault -> fault.has(FaultTrait.CUTS_LINKS) && !fault.isIneffective())
            .filter(fault -> fault.healing().time() >= election.winner().begin())
            .anyMatch(fault -> isolates(fault, deposed));
  }

  /** A custom fault may not report its targets. */
  private boolean isolates(AppliedFault fault, String node) {
    var links = fault.targets().links();
    return hits(fault, node)
        || (links.isEmpty() && fault.targets().mayAffect(node))
        || links.stream()
            .anyMatch(link ->
                (link.from().equals(node) && isStore(link.to()))
                    || (link.to().equals(node) && isStore(link.from())));
  }

  private boolean isStore(String end) {
    return !nodes.contains(end) && !end.equals("clients");
  }

  /**
   * Returns the shortest overlap that an election would certainly have shown: from the winner's
   * last poll before its claim to the deposed leader's first poll after it.
   */
  private static OptionalLong resolution(Election election, List<PollResult> results) {
    Budget.spend(results.size());
    PollResult claim = election.winner();
    long from =
        results.stream()
            .filter(one -> one.node().equals(claim.node()) && one.end() < claim.end())
            .mapToLong(PollResult::begin)
            .max()
            .orElse(election.lastClaim());
    return results.stream()
        .filter(one -> one.node().equals(election.deposed()) && one.begin() > claim.end())
        .mapToLong(one -> one.end() - from)
        .min();
  }

  /** Returns two average polling intervals of a node. */
  private long usualResolution(List<PollResult> results) {
    long length = results.get(results.size() - 1).end() - results.get(0).begin();
    return length / results.size() * nodes.size() * 2;
  }

  private static Evidence undecided(Election election) {
    return Evidence.missing(
        Gap.Cause.CHECK_UNDECIDED,
        "",
        ("After a network fault, %s led from %s, but no client saw %s step down, so both may have"
                + " led: let a node without a quorum respond at once with a nil leader instead of"
                + " an error, and keep its client links intact.")
            .formatted(
                election.winner().node(),
                Notation.moment(election.winner().end()),
                election.deposed()));
  }

  /**
   * Returns whether a leader lost its leadership while a fault stopped or isolated it. A milder
   * fault may only coincide with an election, so it counts if no election began without one.
   */
  private boolean hasForcedElection() {
    return elections.stream()
            .anyMatch(one ->
                onLeader(one)
                    .filter(fault -> hits(fault, one.deposed()))
                    .anyMatch(fault -> stops(fault) || fault.has(FaultTrait.CUTS_LINKS)))
        || (!elections.isEmpty()
            && elections.stream().allMatch(one -> onLeader(one).findAny().isPresent()));
  }

  /**
   * Returns an election in which a network fault replaced a running leader that then did not
   * respond, unless another such leader was seen to step down before its successor led.
   */
  private Optional<Election> unobserved(List<AppliedFault> faults) {
    Optional<Election> first = Optional.empty();
    for (Election election : elections) {
      long due = election.winner().end() + Thresholds.DEPOSED_SILENCE.toNanos();
      Budget.spend(faults.size());
      boolean wasStopped =
          faults.stream()
              .filter(fault -> stops(fault) && fault.targets().mayAffect(election.deposed()))
              .anyMatch(fault -> fault.overlaps(election.lastClaim(), due));
      if (wasStopped || onLeader(election).noneMatch(ElectionEvidence::isOfNetwork)) {
        continue;
      }
      if (election.nextResponse() <= election.winner().end()) {
        return Optional.empty();
      }
      if (first.isEmpty() && election.nextResponse() > due) {
        first = Optional.of(election);
      }
    }
    return first;
  }

  /**
   * Returns the faults on the deposed leader. A fault that is aimed at other nodes does not count,
   * although it affects links to the leader.
   */
  private Stream<AppliedFault> onLeader(Election election) {
    return election.faults().stream()
        .filter(fault -> fault.targets().mayAffect(election.deposed()))
        .filter(fault ->
            hits(fault, election.deposed()) || nodes.stream().noneMatch(node -> hits(fault, node)));
  }

  private boolean hits(AppliedFault fault, String node) {
    return fault.targets().hit(node, nodes.size());
  }

  private static boolean isOfNetwork(AppliedFault fault) {
    return fault.has(FaultTrait.AFFECTS_LINKS) || !fault.targets().links().isEmpty();
  }

  private static boolean stops(AppliedFault fault) {
    return fault.isCrash()
        || fault.has(FaultTrait.KEEPS_DOWN)
        || fault.has(FaultTrait.SUSPENDS_PROCESS);
  }
}
