package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A checker whose verdict may depend on a <em>control</em>: a run of the same workload on a fresh
 * cluster, without faults. The harness appends a summary of that run to the history, so the checker
 * stays a pure function of the history.
 */
public interface ControlledChecker extends Checker {
  /**
   * The least load that a control must have.
   *
   * @param actions how many operations of each function must succeed
   */
  record Need(Duration time, Map<String, Long> actions) {
    /** Returns the least load that satisfies both needs. */
    public Need and(Need other) {
      var most = new HashMap<>(actions);
      other.actions.forEach((f, count) -> most.merge(f, count, Math::max));
      return new Need(Collections.max(List.of(time, other.time)), Map.copyOf(most));
    }

    /** Returns whether a control for this need also satisfies another. */
    public boolean covers(Need other) {
      return and(other).equals(this);
    }
  }

  /**
   * Returns the control on which the verdict of a history depends, if it depends on one. The need
   * can grow once the history has the summary of a shorter control.
   *
   * @param accepted the anomalies that the user accepts, which any control may confirm
   */
  Optional<Need> need(History history, Set<Symptom> accepted);

  /** Returns the plain data that {@link #check} needs of a control's history. */
  Map<String, Object> summary(History control);
}
