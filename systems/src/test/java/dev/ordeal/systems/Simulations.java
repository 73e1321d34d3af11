package dev.ordeal.systems;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;

/** Settings shared by the long trials that run in simulation. */
public final class Simulations {
  /** There are over a hundred such trials, and a run takes one to three CPU seconds. */
  private static final int SEEDS = 3;

  private Simulations() {}

  /** Asserts that the trial is valid with three seeds, or with those of {@code -Dordeal.seeds}. */
  public static void assertValid(Trial trial) {
    Seeds.configured(SEEDS).assertValid(trial);
  }
}
