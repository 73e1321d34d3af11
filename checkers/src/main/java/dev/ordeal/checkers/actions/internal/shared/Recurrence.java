package dev.ordeal.checkers.actions.internal.shared;

import dev.ordeal.history.Op;
import java.util.Set;

/**
 * Whether a recurring job is seen to run. Only the times of the observations count, so the job's
 * own clock does not matter. All times are in nanoseconds.
 *
 * @param runs how many runs have finished since the first observation
 * @param lastRun when the latest of them was seen, or else the time of the first result
 * @param silence for how long after that no run finished
 * @param finished the finished runs in the latest result
 */
public record Recurrence(int runs, long lastRun, long silence, Set<Object> finished) {
  /** Begins with the first result. */
  public static Recurrence since(Op result) {
    return new Recurrence(0, result.time(), 0, JobRuns.finished(result));
  }

  /** Returns a copy that includes another observation. */
  public Recurrence after(Op invocation, Op result) {
    var now = JobRuns.finished(result);
    int more = (int) now.stream().filter(run -> !finished.contains(run)).count();
    return more > 0
        ? new Recurrence(runs + more, result.time(), 0, now)
        : new Recurrence(runs, lastRun, Math.max(0, invocation.time() - lastRun), now);
  }

  /**
   * Returns whether the job has run again, and has not been silent for longer than a limit. That
   * takes two runs, because the first may have begun before the first observation.
   */
  public boolean isRunning(long longestSilence) {
    return runs >= 2 && silence <= longestSilence;
  }
}
