package dev.ordeal.projects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

/**
 * Builds the tutorial with Maven in each set-up of {@code .ci/on}, as a user's project. Wine needs
 * the cores, because it starts the processes of PostgreSQL slowly.
 */
@Tag("long")
@Tag("alone")
class TutorialIT {
  @Test
  void windows() throws Exception {
    assertThat(outputOn("windows")).containsPattern("not tested: .*pause.*Windows has no signals");
  }

  @Test
  void macos() throws Exception {
    outputOn("macos");
  }

  @Test
  void linux_without_perl() throws Exception {
    outputOn("no-perl");
  }

  private static String outputOn(String setup) throws IOException, InterruptedException {
    assumeTrue(
        OS.LINUX.isCurrentOs() && System.getProperty("user.name").equals("root"),
        "needs root on Linux");
    String output = Example.copy("orders", "orders on " + setup).assertTestsPassOn(setup);
    assertThat(output).contains("every_order_is_shipped is VALID").doesNotContain("waived:");
    return output;
  }
}
