package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
import java.util.Map;

/** The checker for business actions, whose effects and invariants are read by observers. */
public final class ActionCheckers {
  private ActionCheckers() {}

  /**
   * Returns the checker named {@code actions}. It checks that each action has the effects that its
   * outcome requires, that the invariants hold, and that actions succeed again after the final
   * heal. The history declares the effects and invariants, so the checker has no parameters.
   */
  public static Checker actions() {
    return ActionCheckers::check;
  }

  private static Verdict check(History history) {
    var run = new ActionHistory(history);
    var objection = run.objection();
    if (objection.isPresent()) {
      return Verdict.unknown(Gap.Cause.UNREADABLE_HISTORY, objection.get());
    }
    var parts = new LinkedHashMap<String, Verdict>();
    parts.put("observers", observers(run));
    if (run.observers().stream().anyMatch(one -> !one.declared().rule().isInvariant())) {
      parts.put("effects", new EffectCheck(run).verdict());
    }
    if (run.observers().stream().anyMatch(one -> one.declared().rule().isInvariant())) {
      parts.put("invariants", new InvariantCheck(run).verdict());
    }
    parts.put("progress", new ProgressCheck(run).verdict());
    if (parts.values().stream().allMatch(part -> part.validity() == Verdict.Validity.VALID)) {
      parts.put("observers", QuietCheck.verdict(run, run.end().orElseThrow()));
    }
    return Verdict.compose(parts).withStats(stats(run));
  }

  /** Requires that every observer has read the final state. */
  private static Verdict observers(ActionHistory run) {
    for (Observed observer : run.observers()) {
      if (observer.results().isEmpty()) {
        return Verdict.unknown(
            Gap.Cause.OBSERVER_FAILED, observer.declared().neverSucceeded(observer.lastError()));
      }
    }
    if (run.end().isEmpty()) {
      return EndPhase.untold("whether the effects and invariants are correct");
    }
    return run.observers().stream()
        .filter(observer -> observer.after(run.end().get().heal()).isEmpty())
        .findFirst()
        .map(
            observer ->
                Verdict.unknown(
                    Gap.Cause.OBSERVER_FAILED,
                    ("the observer %s did not succeed after the final heal: %s. Check that what it"
                            + " reads has restarted, or raise the recovery time")
                        .formatted(observer.declared().name(), observer.lastError())))
        .orElse(Verdict.valid());
  }

  private static Map<String, Long> stats(ActionHistory run) {
    var stats = new LinkedHashMap<String, Long>();
    stats.put("actions", (long) run.actions().size());
    stats.put(
        "observations", run.observers().stream().mapToLong(one -> one.results().size()).sum());
    stats.put("failed observations", run.observers().stream().mapToLong(Observed::failures).sum());
    return stats;
  }
}
