package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.ControlledChecker;
import dev.ordeal.checkers.internal.judge.IncrementalChecker;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The checker for business actions, whose effects and invariants are read by observers. */
public final class ActionCheckers {
  private ActionCheckers() {}

  /**
   * Returns the checker named {@code actions}. It checks that each action has the effects that its
   * outcome requires, that the invariants hold, that events are in order, that jobs recur, and that
   * actions succeed again after the final heal. The history declares the effects and invariants, so
   * the checker has no parameters.
   */
  public static Checker actions() {
    return new ActionChecker();
  }

  private static final class ActionChecker implements IncrementalChecker, ControlledChecker {
    @Override
    public Verdict check(History history) {
      return ActionCheckers.check(history);
    }

    @Override
    public boolean hasCertainViolation(History history, int checked) {
      // Only all results together show whether an observer can be trusted.
      return isViolated(ActionHistory.soFar(history, checked))
          && isViolated(ActionHistory.soFar(history, 0));
    }

    @Override
    public Optional<Need> need(History history, Set<Symptom> accepted) {
      var run = new ActionHistory(history);
      run.control().accept(accepted);
      if (run.objection().isEmpty()) {
        verdict(run);
      }
      return run.control().need();
    }

    @Override
    public Map<String, Object> summary(History control) {
      return RecordedControl.summary(new ActionHistory(control));
    }
  }

  private static boolean isViolated(ActionHistory run) {
    return run.objection().isEmpty()
        && !run.attempts().isEmpty()
        && (new InvariantCheck(run).hasCertainViolation()
            || new LogCheck(run).hasCertainViolation()
            || !new FlowCheck(run).verdict().anomalies().isEmpty()
            || new EffectCheck(run).hasCertainViolation());
  }

  private static Verdict check(History history) {
    var run = new ActionHistory(history);
    var objection = run.objection();
    if (objection.isPresent()) {
      return Verdict.unknown(Gap.Cause.UNREADABLE_HISTORY, objection.get());
    }
    Verdict verdict = verdict(run);
    if (run.end().filter(FinalWindow::isCutShort).isPresent()) {
      return violations(verdict).withStats(verdict.stats());
    }
    // Up to run format 11, a history does not record that a surplus ended the wait for the effects
    // that were only missing.
    return Optional.of(run)
        .filter(any -> hasWrongEffect(verdict))
        .flatMap(ActionHistory::cutShort)
        .map(ActionCheckers::verdict)
        .filter(ActionCheckers::hasWrongEffect)
        .orElse(verdict);
  }

  private static boolean hasWrongEffect(Verdict verdict) {
    Verdict effects = verdict.parts().get("effects");
    return effects != null && effects.validity() == Verdict.Validity.INVALID;
  }

  private static Verdict verdict(ActionHistory run) {
    var parts = new LinkedHashMap<String, Verdict>();
    parts.put("observers", new ObserverCheck(run).verdict());
    // A run without a load is undecided anyway, and further findings would hide the cause.
    boolean hasLoad = !run.attempts().isEmpty();
    if (hasLoad && !run.flows().kinds().isEmpty()) {
      parts.put("flows", new FlowCheck(run).verdict());
    }
    if (run.observers().stream().anyMatch(one -> !one.declared().rule().isInvariant())) {
      parts.put("effects", new EffectCheck(run).verdict());
    }
    var rules = run.observers().stream().map(one -> one.declared().rule()).toList();
    if (rules.stream().anyMatch(rule -> rule == Rule.ALWAYS || rule.isEventual())) {
      parts.put("invariants", new InvariantCheck(run).verdict());
    }
    if (hasLoad && (rules.contains(Rule.ORDER) || rules.contains(Rule.RECURRENCE))) {
      parts.put("logs", new LogCheck(run).verdict());
    }
    parts.put("progress", new ProgressCheck(run).verdict());
    if (run.end()
        .filter(end -> run.observers().stream().noneMatch(one -> one.after(end.heal()).isEmpty()))
        .isPresent()) {
      parts.put("quiet", QuietCheck.verdict(run, run.end().orElseThrow()));
    }

    Evidence restarts =
        run.end().map(end -> new RestartCheck(run, end).evidence()).orElse(Evidence.none());
    return Verdict.compose(parts)
        .withEvidence(ReachCheck.evidence(run).and(restarts).and(FlowCheck.unrepeated(run)))
        .withStats(stats(run));
  }

  /** Returns only the violations, because a phase that was cut short explains any doubt. */
  private static Verdict violations(Verdict whole) {
    var parts = new LinkedHashMap<>(whole.parts());
    parts.values().removeIf(part -> part.anomalies().isEmpty());
    parts.replaceAll((name, part) -> Verdict.of(part.anomalies()).withCounts(part.counts()));
    // The control may have shown that a surplus is another writer's.
    var mismatch =
        whole.evidence().causes().stream()
            .filter(gap -> gap.cause() == Gap.Cause.OBSERVER_MISMATCH)
            .findFirst();
    if (parts.isEmpty() && mismatch.isPresent()) {
      return Verdict.unknown(
          mismatch.get().cause(), mismatch.get().subject(), mismatch.get().text());
    }
    return parts.isEmpty()
        ? Verdict.unknown(
            Gap.Cause.FINAL_STATE_UNKNOWN,
            "the final phase ended at a violation that its last observations no longer showed:"
                + " check that the observers read atomically")
        : Verdict.compose(parts);
  }

  private static Map<String, Long> stats(ActionHistory run) {
    var stats = new LinkedHashMap<String, Long>();
    stats.put("actions", (long) run.actions().size());
    stats.put(
        "observations", run.observers().stream().mapToLong(one -> one.results().size()).sum());
    stats.put(
        "failed observations",
        run.observers().stream().mapToLong(one -> one.failures().size()).sum());
    return stats;
  }
}
