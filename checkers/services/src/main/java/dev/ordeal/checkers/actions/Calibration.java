package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.OpenList;
import dev.ordeal.checkers.internal.judge.ControlledChecker.Need;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether an effect that an observer lacks is really missing. The observer must have shown
 * the first and the latest action of the run's fault-free part in one result. If it has not, or if
 * its list has stopped growing, the control must show that it can return more actions.
 */
record Calibration(ActionHistory run, Observed observer, FinalWindow end) {
  /** Returns the cause and the fix if an absence in this observer proves nothing. */
  Optional<Gap> problem() {
    boolean isOpen = run.control().isOpenList(observer);
    if (!isOpen && showsFirstAndLatest(withoutFaults())) {
      return Optional.empty();
    }
    String name = observer.declared().name();
    String without = "even without faults";
    if (run.firstFault() != Long.MAX_VALUE) {
      var control = run.control().rows(observer, need());
      if (control.filter(one -> one.shown() > shownAtEnd()).isPresent()) {
        return Optional.empty();
      }
      without =
          control.isPresent()
              ? "also in the fault-free control"
              : "and " + run.control().whyMissing();
    }
    String text =
        isOpen
            ? "the list %s stays at its largest size and lacks some actions, %s. " + OpenList.ADVICE
            : "the observer %s does not show both the first and the latest action, %s. Make it"
                + " return all rows, without a limit or pages. If it does, the effect has stalled"
                + " or is lost: check its consumer, or raise the recovery time";
    return Optional.of(Gap.of(Gap.Cause.OBSERVER_FAILED, name, text.formatted(name, without)));
  }

  /** Returns how many actions a control shows at its end, or 0 unless it shows all. */
  long shown() {
    return shownAtEnd() == run.acknowledged(observer).size() ? shownAtEnd() : 0;
  }

  private long shownAtEnd() {
    var last = observer.counts(observer.last());
    return run.acknowledged(observer).stream().filter(one -> last.containsKey(one.id())).count();
  }

  private Need need() {
    String kind = observer.declared().subject();
    long rows = shownAtEnd() + 1;
    return new Need(
        Duration.ZERO,
        Map.of(
            kind, run.flows().isDeletable(kind) ? Thresholds.ACTIONS_PER_KEPT_ROW * rows : rows));
  }

  /**
   * Returns the acknowledged actions that had the time for their effects before the first fault:
   * half of the recovery time, or a check that passed.
   */
  private List<Action> withoutFaults() {
    long fault = run.firstFault();
    long until =
        fault == Long.MAX_VALUE
            ? end.start()
            : Math.max(
                run.faults().lastPassedCheck(fault),
                fault - end.recovery() / Thresholds.STUCK_DIVISOR);
    return run.acknowledged(observer).stream().filter(one -> one.last().time() <= until).toList();
  }

  /** Any later action stands in for the latest, which the system may have lost. */
  private boolean showsFirstAndLatest(List<Action> due) {
    if (due.isEmpty()) {
      return true;
    }
    var all = run.acknowledged(observer);
    var latest = all.subList(all.indexOf(due.get(due.size() - 1)), all.size());
    return observer.results().stream()
        .map(observer::counts)
        .anyMatch(ids ->
            ids.containsKey(due.get(0).id())
                && latest.stream().anyMatch(one -> ids.containsKey(one.id())));
  }
}
