package dev.ordeal.systems.network;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;
import org.junit.jupiter.api.Tag;

/**
 * Tests that Ordeal detects the bug of {@code route-fixed}: static routing tables ignore the
 * alternative path when a link fails.
 */
@Tag("ci")
class FixedRoutesTrial extends BuggySystemTests {

  FixedRoutesTrial() {
    super("route-fixed", "unreachable");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return NetworkTrials.oneLink(trial);
  }
}
