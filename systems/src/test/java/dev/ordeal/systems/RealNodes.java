package dev.ordeal.systems;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import java.util.Set;

/** Assertions for trials on processes or containers, which run with one seed by default. */
public final class RealNodes {
  /** Timing decides whether a race occurs, so a run that must hit one may be repeated. */
  private static final int RACE_ATTEMPTS = 3;

  private RealNodes() {}

  /** Asserts that each seed is valid at its first attempt, as a user's build requires. */
  public static void assertValid(Trial trial) {
    Seeds.configured(1).assertValid(trial);
  }

  /**
   * Asserts that at least 95 % of the seeds show one of the anomalies. If {@code -Dordeal.seeds}
   * selects enough seeds to show a detection rate, each has only one attempt.
   */
  public static void assertAnomaly(Trial trial, String... anomalies) {
    Seeds seeds = Seeds.configured(1);
    seeds
        .attempts(seeds.list().size() < Seeds.STANDARD ? RACE_ATTEMPTS : 1)
        .assertAnomaly(trial, Set.of(anomalies), 0.95);
  }
}
