package dev.ordeal.systems.network;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the routing trials in simulation with several seeds. */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class NetworkSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;
  private static final String FIXED = "route-fixed";
  private static final String SOUND = "route-link-state";

  @Test
  void simulated_fixed_routes_are_convicted(Trial trial) {
    convict(trial, Clusters.simulated(FIXED));
  }

  @Test
  void simulated_link_state_routing_is_acquitted(Trial trial) {
    acquit(trial, Clusters.simulatedUnreliable(SOUND));
  }

  @Test
  void simulated_link_state_routing_is_acquitted_under_everything(Trial trial) {
    Simulations.assertValid(
        NetworkTrials.everything(trial.on(Clusters.simulatedUnreliable(SOUND))));
  }

  @Test
  void simulated_link_state_routing_is_acquitted_while_links_come_and_go(Trial trial) {
    var farApart = Clusters.unreliable(Clusters.farApart(Clusters.simulated(SOUND)));
    Simulations.assertValid(NetworkTrials.restless(trial.on(farApart)));
  }

  private static void convict(Trial trial, Backend world) {
    Simulations.seeds()
        .assertAnomaly(NetworkTrials.oneLink(trial.on(world)), "unreachable", NEARLY_ALWAYS);
  }

  private static void acquit(Trial trial, Backend world) {
    Simulations.assertValid(NetworkTrials.crashes(trial.on(world)));
    Simulations.assertValid(NetworkTrials.otherLink(trial.on(world)));
  }
}
