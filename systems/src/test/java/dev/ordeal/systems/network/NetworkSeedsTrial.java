package dev.ordeal.systems.network;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the routing trials with many seeds: {@code mvn verify -Ptrials -Dordeal.seeds=200}. */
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
    Seeds.configured()
        .assertValid(NetworkTrials.everything(trial.on(Clusters.simulatedUnreliable(SOUND))));
  }

  @Test
  void simulated_link_state_routing_is_acquitted_while_links_come_and_go(Trial trial) {
    var farApart = Clusters.unreliable(Clusters.farApart(Clusters.simulated(SOUND)));
    Seeds.configured().assertValid(NetworkTrials.restless(trial.on(farApart)));
  }

  @Test
  void fixed_routes_on_processes_are_convicted(Trial trial) {
    convict(trial, Clusters.processes(FIXED));
  }

  @Test
  void link_state_routing_on_processes_is_acquitted(Trial trial) {
    acquit(trial, Clusters.processes(SOUND));
  }

  @Test
  @RequiresContainers
  void fixed_routes_in_containers_are_convicted(Trial trial) {
    convict(trial, Clusters.containers(FIXED));
  }

  @Test
  @RequiresContainers
  void link_state_routing_in_containers_is_acquitted(Trial trial) {
    acquit(trial, Clusters.containers(SOUND));
  }

  private static void convict(Trial trial, Backend world) {
    Seeds.configured()
        .assertAnomaly(NetworkTrials.oneLink(trial.on(world)), "unreachable", NEARLY_ALWAYS);
  }

  private static void acquit(Trial trial, Backend world) {
    Seeds.configured().assertValid(NetworkTrials.crashes(trial.on(world)));
    Seeds.configured().assertValid(NetworkTrials.otherLink(trial.on(world)));
  }
}
