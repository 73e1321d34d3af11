package dev.ordeal.systems.network;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.BuggySystemTests;

/**
 * Tests that Ordeal detects the bug of {@code route-fixed}: static routing tables ignore the
 * alternative path when a link fails.
 */
class FixedRoutesTrial extends BuggySystemTests {

  FixedRoutesTrial() {
    super("route-fixed", "unreachable");
  }

  @Override
  protected Trial exposing(Trial trial) {
    return NetworkTrials.oneLink(trial);
  }
}
