package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.NodeAnomalies;
import dev.ordeal.checkers.internal.NodeAssertions;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.recovery.RecoveryOf;
import dev.ordeal.checkers.internal.rules.AvailabilityRule;
import dev.ordeal.checkers.internal.rules.BypassedNodes;
import dev.ordeal.checkers.internal.rules.ClientRule;
import dev.ordeal.checkers.internal.rules.Doubt;
import dev.ordeal.checkers.internal.rules.FailedRestarts;
import dev.ordeal.checkers.internal.rules.FirstStartRule;
import dev.ordeal.checkers.internal.rules.GeneratorRule;
import dev.ordeal.checkers.internal.rules.Holders;
import dev.ordeal.checkers.internal.rules.ImportRule;
import dev.ordeal.checkers.internal.rules.LinkRule;
import dev.ordeal.checkers.internal.rules.LogRule;
import dev.ordeal.checkers.internal.rules.PlanRule;
import dev.ordeal.checkers.internal.rules.Reads;
import dev.ordeal.checkers.internal.rules.RecoveryRule;
import dev.ordeal.checkers.internal.rules.RedirectRule;
import dev.ordeal.checkers.internal.rules.Ruling;
import dev.ordeal.checkers.internal.rules.RunEvidence;
import dev.ordeal.checkers.internal.rules.StallRule;
import dev.ordeal.checkers.internal.rules.StepRule;
import dev.ordeal.checkers.internal.rules.SweepRule;
import dev.ordeal.checkers.internal.timeline.EmptiedMounts;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.history.History;
import dev.ordeal.history.formats.internal.Mapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Derives the verdict of a run from its facts and from the result of the workload's checker. Trials
 * and {@code recheck} both call it, and nothing changes the verdict afterwards.
 *
 * <p>Rules add anomalies and findings, and may have {@linkplain Doubt doubts}. Only {@link #weigh}
 * removes an anomaly.
 */
public final class Judge {
  /** The rules that meet obligations, or find out why they are unmet. */
  private static final List<Function<RunFacts, Evidence>> COVERAGE =
      List.of(
          GeneratorRule::check,
          StepRule::check,
          RunEvidence::planned,
          PlanRule::check,
          LinkRule::check,
          SweepRule::check,
          FirstStartRule::check,
          BypassedNodes::check,
          Holders::check);

  /** The rules that can also find violations. Later ones lead the verdict. */
  private static final List<Function<RunFacts, Verdict>> NODES =
      List.of(
          FailedRestarts::checkFirstStart,
          FailedRestarts::check,
          AvailabilityRule::check,
          RecoveryRule::check,
          NodeAssertions::check,
          LogRule::check);

  private Judge() {}

  /** Returns the verdict, with its findings, its obligations and the recovery metrics. */
  public static Verdict verdict(Verdict checked, RunFacts facts) {
    var interruption = facts.recorded().interruption();
    var waivers = new Waivers(interruption.isPresent() ? List.of() : facts.recorded().waivers());
    Ruling redirects = RedirectRule.check(checked, facts.timeline());
    Ruling clients = ClientRule.check(facts);
    Verdict verdict =
        CheckRule.addedTo(checked, waivers)
            .withEvidence(clients.found().evidence())
            .withEvidence(redirects.found().evidence())
            .withEvidence(coverage(facts));
    for (var rule : NODES) {
      Verdict found = rule.apply(facts);
      verdict = NodeAnomalies.addedTo(verdict, found.anomalies()).withEvidence(found.evidence());
    }
    Ruling hangs = HangRule.addedTo(verdict, facts, waivers);
    var doubts = new ArrayList<>(redirects.doubts());
    doubts.addAll(SilenceRule.doubts(verdict.anomalies(), facts));
    doubts.addAll(hangs.doubts());
    doubts.addAll(clients.doubts());
    verdict = weigh(new Ruling(hangs.found(), doubts), waivers);
    if (interruption.isPresent()) {
      verdict = interrupted(verdict, interruption.get());
    }
    verdict = Obligations.settled(verdict, waivers);
    if (VerdictPolicy.outcome(verdict) != Validity.VALID) {
      var mounts = EmptiedMounts.sentences(facts.timeline());
      verdict = verdict.withEvidence(Evidence.noting(Evidence.NoteKind.LIMITATION, mounts));
    } else {
      verdict = NestedList.addedTo(verdict, facts);
    }
    return RecoveryOf.addedTo(verdict, facts);
  }

  /**
   * Checks a history that was imported from a file under some assumptions, and returns its verdict.
   */
  public static Verdict verdictOfFile(Mapping.Details file, Checker checker) {
    var reads = new Reads(checker.vocabulary(), file.history());
    Checker ofReading = reading -> weigh(ImportRule.check(reading, file, checker));
    return withMarkedCycles(weigh(ImportRule.review(file, checker, ofReading)), reads)
        .withEvidence(RunEvidence.imported(file.history()));
  }

  /** Returns the verdict of a ruling whose findings cannot be waived. */
  public static Verdict weigh(Ruling ruling) {
    return weigh(ruling, new Waivers(List.of()));
  }

  /**
   * Replaces each anomaly that a doubt weakens by the finding of that doubt, also in the parts of
   * the verdict. The other anomalies stand. A doubt whose finding is waived weakens nothing.
   */
  static Verdict weigh(Ruling ruling, Waivers waivers) {
    Verdict found = ruling.found();
    var proved = new ArrayList<Anomaly>();
    var counts = new LinkedHashMap<>(found.counts());
    var findings = new LinkedHashMap<Doubt, Gap>();
    for (Anomaly anomaly : found.anomalies()) {
      boolean isProved = true;
      for (Doubt doubt : ruling.doubts()) {
        if (doubt.weakens(anomaly) && !waivers.cover(doubt.finding().apply(anomaly))) {
          findings.putIfAbsent(doubt, doubt.finding().apply(anomaly));
          isProved = false;
        }
      }
      if (isProved) {
        proved.add(anomaly);
      } else {
        // The count of its name includes this anomaly, and perhaps others like it.
        counts.remove(anomaly.name());
      }
    }
    if (findings.isEmpty()) {
      return found;
    }
    var parts = new LinkedHashMap<>(found.parts());
    parts.replaceAll((_, part) -> weigh(new Ruling(part, ruling.doubts()), waivers));
    List<Gap> gaps = findings.values().stream().distinct().toList();
    boolean isUndecided = proved.isEmpty();
    // The first finding is the reason of an undecided verdict.
    var missing = gaps.stream().skip(isUndecided ? 1 : 0).map(Gap::text).toList();
    return new Verdict(
        isUndecided ? Validity.UNKNOWN : Validity.INVALID,
        proved,
        isUndecided ? gaps.getFirst().text() : found.reason(),
        new Evidence(Map.of(), Map.of(), missing, List.of(), gaps, Map.of(), List.of())
            .and(found.evidence()),
        found.stats(),
        parts,
        counts);
  }

  /** Marks every read in the witnesses of a checker that finds cycles, since any may be wrong. */
  private static Verdict withMarkedCycles(Verdict verdict, Reads reads) {
    if (!reads.vocabulary().functions().contains("txn")
        && !ImportTraits.of(reads.vocabulary()).contains(Mapping.Trait.SESSIONS)) {
      return verdict;
    }
    return Findings.changed(verdict, one -> Suspects.all(one, reads::observes));
  }

  /** Returns a verdict whose validity is its outcome, for a caller that has no other. */
  public static Verdict withOutcome(Verdict verdict) {
    if (VerdictPolicy.outcome(verdict) == verdict.validity()) {
      return verdict;
    }
    Gap worst = VerdictPolicy.findings(verdict).get(0);
    return new Verdict(
        Validity.UNKNOWN,
        List.of(),
        worst.text(),
        verdict.evidence(),
        verdict.stats(),
        verdict.parts());
  }

  /** Returns what the run exercised, and what it should have. */
  public static Evidence coverage(RunFacts facts) {
    return COVERAGE.stream()
        .map(rule -> rule.apply(facts))
        .reduce(Evidence.of(facts.obligations()), Evidence::and);
  }

  /**
   * Returns the further finding that an exploration has about an inconclusive run that ends in a
   * stall.
   */
  public static Optional<Gap> stall(Verdict verdict, History history) {
    return VerdictPolicy.outcome(verdict) == Validity.UNKNOWN
        ? StallRule.check(history)
        : Optional.empty();
  }

  /**
   * Returns the names of the failures of a run in an exploration. Any one makes that invalid.
   *
   * @param hasForbiddenCrash whether a node crashed by itself, and the user counts that as a
   *     failure
   * @param isPermanent repeats the run to confirm a stall
   */
  public static List<String> failures(
      Verdict verdict, History history, boolean hasForbiddenCrash, BooleanSupplier isPermanent) {
    if (verdict.validity() == Validity.INVALID) {
      return List.copyOf(verdict.counts().keySet());
    }
    if (hasForbiddenCrash) {
      return List.of("node crash");
    }
    return stall(verdict, history).isPresent() && isPermanent.getAsBoolean()
        ? List.of("no recovery")
        : List.of();
  }

  /** A violation stands. The other findings are dropped, because the early end explains them. */
  private static Verdict interrupted(Verdict verdict, Gap reason) {
    var undecided = Verdict.unknown(reason.cause(), reason.subject(), reason.text());
    return verdict.validity() == Validity.INVALID
        ? verdict.withEvidence(undecided.evidence())
        : undecided.withEvidence(verdict.evidence().withoutGaps()).withStats(verdict.stats());
  }
}
