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
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class NetworkSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;
  private static final String FIXED = "route-fixed";
  private static final String CORRECT = "route-link-state";

  @Test
  void simulated_fixed_routes_are_invalid(Trial trial) {
    assertInvalid(trial, Clusters.simulated(FIXED));
  }

  @Test
  void simulated_link_state_routing_is_valid(Trial trial) {
    assertValid(trial, Clusters.simulatedUnreliable(CORRECT));
  }

  @Test
  void simulated_link_state_routing_is_valid_under_everything(Trial trial) {
    Simulations.assertValid(
        NetworkTrials.everything(trial.on(Clusters.simulatedUnreliable(CORRECT))));
  }

  @Test
  void simulated_link_state_routing_is_valid_with_flapping_links(Trial trial) {
    var farApart = Clusters.unreliable(Clusters.farApart(Clusters.simulated(CORRECT)));
    Simulations.assertValid(NetworkTrials.flappingLinks(trial.on(farApart)));
  }

  private static void assertInvalid(Trial trial, Backend backend) {
    Simulations.seeds()
        .assertAnomaly(NetworkTrials.oneLink(trial.on(backend)), "unreachable", NEARLY_ALWAYS);
  }

  private static void assertValid(Trial trial, Backend backend) {
    Simulations.assertValid(NetworkTrials.crashes(trial.on(backend)));
    Simulations.assertValid(NetworkTrials.otherLink(trial.on(backend)));
  }
}
