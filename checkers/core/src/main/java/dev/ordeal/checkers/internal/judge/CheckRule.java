package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes each part of a checker's verdict an obligation, which is met if the part was decided. */
final class CheckRule {
  private final List<Obligation> obligations = new ArrayList<>();
  private final Set<Gap> attributed = new HashSet<>();
  private final Set<Finding> findings = new LinkedHashSet<>();

  private final Waivers waivers;

  private CheckRule(Waivers waivers) {
    this.waivers = waivers;
  }

  /** Returns the verdict with these obligations, and with findings that name their check. */
  static Verdict addedTo(Verdict verdict, Waivers waivers) {
    var rule = new CheckRule(waivers);
    rule.visit("", verdict);
    // A part that cannot fail has checked nothing.
    verdict.evidence().obligations().stream()
        .filter(own -> own.status() == Obligation.Status.NOT_APPLICABLE)
        .forEach(own -> rule.obligations.removeIf(met -> met.name().equals(own.name())));
    return Finding.replacedIn(verdict, rule.findings, verdict.evidence().obligations())
        .withEvidence(Evidence.of(rule.obligations));
  }

  private void visit(String name, Verdict verdict) {
    var own = new ArrayList<>(Finding.in(verdict));
    if (isComposed(verdict)) {
      verdict.parts().forEach(this::visit);
      // A part has already reported why it is undecided.
      own.removeIf(one -> attributed.contains(one.gap()) || one.equals(Finding.undecided(verdict)));
    } else if (verdict.validity() != Validity.UNKNOWN) {
      String result = verdict.anomalies().isEmpty() ? "no violation" : "found a violation";
      obligations.add(Obligation.open(Kind.CHECK, name).met(result));
    } else if (own.stream()
        .map(Finding::gap)
        .allMatch(gap -> gap.cause().obligation() != Kind.CHECK && waivers.cover(gap))) {
      // A waiver for an observer or a node must not hide that this check has no result.
      var code = List.of(Gap.of(Gap.Cause.CHECK_UNDECIDED, name, "").code());
      obligations.add(
          new Obligation(Kind.CHECK, name, Obligation.Status.WAIVED, verdict.reason(), code));
    }
    for (Finding finding : own) {
      Gap gap = finding.gap();
      attributed.add(gap);
      boolean isOfCheck = gap.cause().obligation() == Kind.CHECK && gap.subject().isEmpty();
      findings.add(
          isOfCheck
              ? new Finding(Gap.of(gap.cause(), name, gap.text()), finding.leavesUndecided())
              : finding);
    }
  }

  /** A checker may also list parts that are not required, such as stronger isolation levels. */
  private static boolean isComposed(Verdict verdict) {
    return verdict.parts().values().stream()
        .map(Verdict::validity)
        .max(Comparator.naturalOrder())
        .equals(Optional.of(verdict.validity()));
  }
}
