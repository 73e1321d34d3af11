package dev.ordeal.results.internal.recheck;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.checkers.internal.judge.RepeatedCheck;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.store.StoredFacts;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.internal.JudgedPart;
import dev.ordeal.results.run.internal.Wording;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Derives the verdict of a run from its folder, by the rules that its trial applied. */
public final class Recheck {
  /** The option of a run whose custom checker has the name of a registered one. */
  public static final String CUSTOM_CHECKER = "custom-checker";

  private final String checkerName;
  private final Optional<Verdict> original;
  private final Optional<JudgedPart> part;
  private final RunFacts facts;
  private final boolean isCustom;

  /** Reads the facts of a run, whose history the caller has read. */
  public Recheck(StoredRun run, History history) {
    RunInfo info = run.info();
    checkerName = info.checker();
    isCustom = info.options().containsKey(CUSTOM_CHECKER);
    original = ReplacedVerdicts.original(run).flatMap(Conclusion::verdict);
    part = original.flatMap(JudgedPart::of);
    History judged = part.map(some -> some.in(history)).orElse(history);
    facts =
        new RunFacts(
            FaultTimeline.of(judged, info.faults().kinds()),
            info.expected(),
            info.cluster().clientsAt(),
            recovery(info),
            StoredFacts.read(run));
  }

  /** Returns the checker that a run names, or empty if the class path has none of that name. */
  public static Optional<Checker> checkerOf(RunInfo info) {
    return Checkers.named(info.checker()).map(Wording.among(info.options())::on);
  }

  /** Returns the verdict of a run of experiments, which cannot be valid if it did not end. */
  public static Verdict ofExperiments(StoredRun run, ExperimentJudge judge) {
    Verdict verdict = judge.verdict();
    return run.interruption()
        .map(why -> verdict.withEvidence(Evidence.missing(Gap.Cause.INTERRUPTED, "", why)))
        .orElse(verdict);
  }

  /** Returns the names of a verdict's anomalies and the codes of its findings. */
  public static SortedSet<String> codes(Verdict verdict) {
    var codes = new TreeSet<>(verdict.counts().keySet());
    VerdictPolicy.findings(verdict).forEach(finding -> codes.add(finding.code()));
    return codes;
  }

  /**
   * Returns whether the trial had another outcome, from a custom checker of the same name. A
   * verdict that only lacks evidence, such as a deleted file, does not contradict that checker.
   */
  public boolean contradictsCustomChecker(Verdict verdict) {
    return isCustom
        && original
            .filter(own -> Outcome.of(own) != Outcome.of(verdict))
            .filter(
                own -> own.validity() != verdict.validity() || Outcome.of(verdict) == Outcome.VALID)
            .isPresent();
  }

  /** Returns the history that the checker must get. */
  public History historyToCheck() {
    return facts.historyToCheck();
  }

  /** Returns the verdict of the run, given the result of a checker. */
  public Verdict verdict(Verdict checked) {
    return Judge.verdict(part.map(some -> some.told(checked)).orElse(checked), facts);
  }

  /** Returns the checks of the trial that a result lacks. */
  public Map<String, Verdict> notRepeated(Verdict checked) {
    return new RepeatedCheck(original.orElse(checked), checked).notRepeated();
  }

  /** Adds to a result the stored results of those checks, where they count. */
  public Verdict completed(Verdict checked) {
    return new RepeatedCheck(original.orElse(checked), checked).completed(checkerName);
  }

  /** Returns the recovery time of the trial; zero if the run does not state it. */
  private static Duration recovery(RunInfo info) {
    try {
      return Duration.parse(info.options().getOrDefault("recovery", "PT0S"));
    } catch (DateTimeParseException unreadable) {
      return Duration.ZERO;
    }
  }
}
