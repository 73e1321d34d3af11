package dev.ordeal.systems.network;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.ConvictedInEveryWorld;

/** A second way helps nobody whose table does not know it. */
class FixedRoutesTrial extends ConvictedInEveryWorld {

  FixedRoutesTrial() {
    super("route-fixed");
  }

  @Override
  protected void convict(Trial trial) {
    NetworkTrials.oneLink(trial).run().assertAnomaly("unreachable");
  }
}
