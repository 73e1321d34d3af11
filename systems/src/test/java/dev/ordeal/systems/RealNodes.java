package dev.ordeal.systems;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import java.util.Set;

/** Settings shared by the trials that run on processes or containers. */
public final class RealNodes {
  /** Timing decides whether a race occurs or a fault is confirmed, so a run may be repeated. */
  public static final int ATTEMPTS = 3;

  private RealNodes() {}

  /**
   * Returns the build's seed, with several attempts. If {@code -Dordeal.seeds} selects enough seeds
   * to show a detection rate, each has only one attempt.
   */
  public static Seeds seed() {
    Seeds seeds = Seeds.configured(1);
    return seeds.list().size() < Seeds.STANDARD ? seeds.attempts(ATTEMPTS) : seeds;
  }

  /** Asserts that at least 95 % of the {@linkplain #seed seeds} show one of the anomalies. */
  public static void assertAnomaly(Trial trial, String... anomalies) {
    seed().assertAnomaly(trial, Set.of(anomalies), 0.95);
  }
}
