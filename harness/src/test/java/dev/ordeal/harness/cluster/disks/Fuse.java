package dev.ordeal.harness.cluster.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Checks whether tests that mount a FUSE file system can run on this machine. */
public final class Fuse {

  private Fuse() {}

  /**
   * Skips the test, with the reason, if mounting is impossible. With {@code
   * -Dordeal.containers=required}, fails it instead.
   */
  public static void required() {
    var problem = FuseSupport.problem();
    if ("required".equals(System.getProperty("ordeal.containers"))) {
      assertThat(problem).as("what keeps this machine from mounting").isEmpty();
    }
    assumeTrue(problem.isEmpty(), () -> "skipped: " + problem.orElseThrow());
  }
}
