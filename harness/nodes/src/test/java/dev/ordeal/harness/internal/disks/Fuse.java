package dev.ordeal.harness.internal.disks;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Checks whether tests that mount a FUSE file system can run on this machine. */
public final class Fuse {

  private Fuse() {}

  /** Skips the test, with the reason, if mounting is impossible. */
  public static void required() {
    var problem = FuseSupport.problem();
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
  }
}
