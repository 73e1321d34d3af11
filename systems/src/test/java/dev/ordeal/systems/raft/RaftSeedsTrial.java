package dev.ordeal.systems.raft;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import dev.ordeal.systems.replicated.StoreTrials;
import dev.ordeal.systems.ring.RingTrials;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the Raft trials in simulation with several seeds. */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class RaftSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_raft_without_its_rules_is_convicted(Trial trial) {
    convict(trial, Clusters.simulated("raft-votes"));
  }

  @Test
  void simulated_raft_without_its_rules_is_convicted_of_two_leaders(Trial trial) {
    convictOfLeaders(trial, Clusters.simulated("raft-votes"));
  }

  @Test
  void simulated_sound_raft_is_acquitted(Trial trial) {
    Simulations.assertValid(RaftTrials.sound(trial.on(Clusters.simulated("raft"))));
  }

  @Test
  void simulated_elections_of_sound_raft_are_acquitted(Trial trial) {
    Simulations.assertValid(RaftTrials.elections(trial.on(Clusters.simulated("raft"))));
  }

  @Test
  void simulated_sound_raft_is_acquitted_while_members_change(Trial trial) {
    var changing = RingTrials.changing(Clusters.simulated("raft"));
    Simulations.assertValid(RaftTrials.members(trial.on(changing)));
  }

  @Test
  void simulated_sound_raft_is_acquitted_on_disks_that_lose_power(Trial trial) {
    Simulations.assertValid(RaftTrials.onDisks(trial.on(Clusters.simulated("raft"))));
  }

  @Test
  void simulated_sound_raft_is_acquitted_under_everything(Trial trial) {
    var changing = RingTrials.changingMeanwhile(Clusters.unreliable(simulated()));
    Simulations.assertValid(StoreTrials.everything(trial.on(changing)));
  }

  @Test
  void simulated_sound_raft_is_acquitted_whose_leaders_change_all_the_time(Trial trial) {
    Simulations.assertValid(StoreTrials.turnover(trial.on(Clusters.unreliable(simulated()))));
  }

  @Test
  void simulated_sound_raft_is_acquitted_while_partitions_shift(Trial trial) {
    var apart = Clusters.unreliable(Clusters.farApart(simulated()));
    Simulations.assertValid(StoreTrials.shifts(trial.on(apart)));
  }

  private static SimulatedBackend simulated() {
    return Clusters.simulated("raft", RaftTrials.SNAPSHOTS_SOON);
  }

  private static void convict(Trial trial, Backend world) {
    Simulations.seeds()
        .assertAnomaly(RaftTrials.votes(trial.on(world)), "lost-write", NEARLY_ALWAYS);
    Simulations.seeds()
        .assertAnomaly(RaftTrials.votes(trial.on(world)), "stale-read", NEARLY_ALWAYS);
  }

  private static void convictOfLeaders(Trial trial, Backend world) {
    Simulations.seeds()
        .assertAnomaly(
            RaftTrials.restarts(trial.on(world)), "two-leaders-in-one-term", NEARLY_ALWAYS);
  }
}
