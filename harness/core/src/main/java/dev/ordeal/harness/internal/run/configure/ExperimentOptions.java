package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import java.util.List;

/**
 * How a trial runs the experiments of the default plan.
 *
 * @param isWhole whether the trial requests the whole list
 * @param copies the number of stacks that run at once
 */
public record ExperimentOptions(
    boolean isWhole,
    boolean failsFast,
    int copies,
    List<Acceptance> acceptances,
    List<Exclusion> exclusions) {
  /** The options of a trial that sets none. */
  public static final ExperimentOptions DEFAULT =
      new ExperimentOptions(false, false, 1, List.of(), List.of());
}
