package dev.ordeal.checkers.services;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.checkers.services.internal.Sources;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.internal.Notation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Checks the agreement and validity properties of consensus: all clients learn the same decision,
 * and some client proposed it (Lamport, <a
 * href="https://lamport.azurewebsites.net/pubs/paxos-simple.pdf">Paxos Made Simple</a>, 2001).
 */
final class Agreement {

  private Agreement() {}

  static Verdict judge(Reading reading) {
    var findings = new Findings();
    var isRequestedTwice = false;
    var slots =
        ClientOperation.in(reading, "decide").stream()
            .collect(groupingBy(ClientOperation::key, LinkedHashMap::new, toList()));
    var finals = new FinalReads(reading.plain(), -1);
    Verdict undecided = null;
    for (List<ClientOperation> proposals : slots.values()) {
      var learned = proposals.stream().filter(proposal -> proposal.output() != null).toList();
      isRequestedTwice |= learned.size() > 1;
      judge(new Sources(proposals), learned, findings);
      if (!learned.isEmpty()) {
        var responses = proposals.stream().filter(ClientOperation::isOk).toList();
        var deciding =
            finals.deciding(
                responses,
                ClientOperation::invoke,
                one ->
                    one.output() != null || !(finals.namesNodes() || learned.get(0).isBefore(one)));
        forgotten(learned.get(0), deciding.reads(), findings);
        if (deciding.isOutdated()) {
          undecided = deciding.undecided("whether a decision is lost", "request succeeded");
        }
      }
    }
    if (findings.isEmpty() && undecided != null) {
      return undecided;
    }
    return findings.isEmpty() && !isRequestedTwice
        ? Verdict.unknown(
            Gap.Cause.NOTHING_TO_CHECK,
            "the decided value of a slot was never returned twice, so agreement was not tested")
        : findings.verdict();
  }

  private static void judge(Sources sources, List<ClientOperation> learned, Findings findings) {
    for (ClientOperation one : learned) {
      Budget.spend(1);
      Object decision = Objects.requireNonNull(one.output());
      sources.missing(decision, one).ifPresent(anomaly -> findings.add(one.key(), anomaly));
      ClientOperation first = learned.get(0);
      if (!decision.equals(first.output())) {
        findings.add(one.key(), changed(first, one));
      }
    }
  }

  /** Reports a node that still does not know a decision at its deciding read. */
  private static void forgotten(
      ClientOperation first, List<ClientOperation> deciding, Findings findings) {
    deciding.stream()
        .filter(one -> one.output() == null && first.isBefore(one))
        .forEach(one -> findings.add(one.key(), changed(first, one)));
  }

  private static Anomaly changed(ClientOperation first, ClientOperation other) {
    String because =
        "slot %s was decided as %s for p%d, but as %s for p%d"
            .formatted(
                Notation.value(first.key()),
                Notation.value(first.output()),
                first.invoke().process(),
                Notation.value(other.output()),
                other.invoke().process());
    return new Anomaly(
        "changed-decision", because, ClientOperation.witness(Stream.of(first, other)));
  }
}
