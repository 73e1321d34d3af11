package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.EndedCall;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent.Released;
import dev.ordeal.checkers.internal.events.SilencedCall;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.facts.UndetectableSilences;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Withdraws the violations that a hang on a silenced connection explains, if the connection's
 * packets were still acknowledged. TCP keep-alive or {@code TCP_USER_TIMEOUT} would have ended a
 * real silence, and Ordeal cannot see whether the client uses them. A user who knows that it does
 * not can waive the finding, and gets the violations back.
 */
final class SilenceRule {
  private SilenceRule() {}

  static Verdict appliedTo(Verdict verdict, RunFacts facts, Waivers waivers) {
    var links = new LinkedHashSet<>(UndetectableSilences.in(facts.recorded()).links());
    int heal = FinalHeal.position(facts.history()).orElse(Integer.MAX_VALUE);
    Events.all(facts.history(), Released.class)
        .filter(one -> one.op().index() > heal)
        .flatMap(one -> one.event().calls().stream())
        .map(EndedCall::call)
        .filter(SilencedCall::isUndetectable)
        .forEach(call -> links.add(call.link()));
    List<Anomaly> anomalies = verdict.anomalies();
    if (links.isEmpty()
        || anomalies.isEmpty()
        || !anomalies.stream().allMatch(VerdictPolicy::mayBeDueToHang)) {
      return verdict;
    }
    Gap finding = finding(anomalies.get(0), links);
    return waivers.cover(finding)
        ? verdict
        : Verdict.unknown(finding.cause(), finding.text())
            .withEvidence(verdict.evidence())
            .withStats(verdict.stats());
  }

  static Gap finding(Anomaly withdrawn, Collection<String> links) {
    String text =
        "The check found %s, but a silenced connection of %s was still open. Its packets could not"
            + " be dropped, so TCP keep-alive and TCP_USER_TIMEOUT could not end it.";
    return Gap.of(
        Gap.Cause.SILENCE_UNDETECTABLE,
        "",
        text.formatted(withdrawn.name(), String.join(", ", links)));
  }
}
