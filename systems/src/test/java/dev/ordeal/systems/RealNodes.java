package dev.ordeal.systems;

import dev.ordeal.harness.Seeds;

/** Settings shared by the trials that run on processes or containers. */
public final class RealNodes {
  /** Timing decides whether a race occurs or a fault is confirmed, so a run may be repeated. */
  public static final int ATTEMPTS = 3;

  private RealNodes() {}

  /** Returns the build's seed, with several attempts. */
  public static Seeds seed() {
    return Seeds.configured(1).attempts(ATTEMPTS);
  }
}
