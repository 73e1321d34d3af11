package dev.ordeal.systems.network;

import dev.ordeal.harness.Trial;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.CorrectSystemTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that link-state routing soon routes around any failed link or node. */
// Real nodes must reroute within two seconds, between faults that follow a timetable.
@Tag("ci")
class LinkStateRoutingTrial extends CorrectSystemTests {
  LinkStateRoutingTrial() {
    super("route-link-state");
  }

  @Override
  protected Trial inSimulation(Trial trial) {
    return NetworkTrials.crashes(trial);
  }

  /** Runs the trial that fixed routes fail, to produce the metrics in the manual. */
  @Test
  void simulated_while_one_link_is_lost(Trial trial) {
    NetworkTrials.oneLink(trial.on(Clusters.simulated("route-link-state"))).run().assertValid();
  }
}
