package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.EndedCall;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent.Released;
import dev.ordeal.checkers.internal.events.SilencedCall;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.facts.UndetectableSilences;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Withdraws the violations that a hang on a silenced connection explains, if the connection's
 * packets were still acknowledged. TCP keep-alive or {@code TCP_USER_TIMEOUT} would have ended a
 * real silence, and Ordeal cannot see whether the client uses them. A user who knows that it does
 * not can waive the finding for that link, and gets the violations back.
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
    var open = findings(anomalies.get(0), links, facts, waivers);
    return open.isEmpty()
        ? verdict
        : Verdict.unknown(open.get(0).cause(), open.get(0).subject(), open.get(0).text())
            .withEvidence(Evidence.missing(open.subList(1, open.size())))
            .withEvidence(verdict.evidence())
            .withStats(verdict.stats());
  }

  /** Returns a finding for each pair of services among some links, unless it is waived. */
  static List<Gap> findings(
      Anomaly withdrawn, Collection<Link> links, RunFacts facts, Waivers waivers) {
    var known = LinkFacts.in(facts.recorded()).orElse(LinkFacts.NONE);
    var bySubject = new LinkedHashMap<String, List<String>>();
    for (Link link : links) {
      bySubject
          .computeIfAbsent(known.subject(link.from(), link.to()), any -> new ArrayList<>())
          .add(link.name());
    }
    return bySubject.entrySet().stream()
        .map(one -> finding(withdrawn, one.getKey(), one.getValue()))
        .filter(gap -> !waivers.cover(gap))
        .toList();
  }

  private static Gap finding(Anomaly withdrawn, String subject, List<String> links) {
    String text =
        "The check found %s, but a silenced connection of %s was still open. Its packets could not"
            + " be dropped, so TCP keep-alive and TCP_USER_TIMEOUT could not end it.";
    return Gap.of(
        Gap.Cause.SILENCE_UNDETECTABLE,
        subject,
        text.formatted(withdrawn.name(), String.join(", ", links)));
  }
}
