package dev.ordeal.systems;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;

/** Settings shared by the seed sweeps that run in simulation. */
public final class Simulations {
  /** There are about 150 such trials, and a run takes up to five CPU seconds. */
  private static final int SEEDS = 3;

  private Simulations() {}

  /** Returns three seeds, or those of {@code -Dordeal.seeds}. */
  public static Seeds seeds() {
    return Seeds.configured(SEEDS);
  }

  /** Asserts that the trial is valid with each of the {@link #seeds}. */
  public static void assertValid(Trial trial) {
    seeds().assertValid(trial);
  }
}
