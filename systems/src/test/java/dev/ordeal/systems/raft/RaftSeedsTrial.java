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
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class RaftSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_raft_without_its_safety_rules_is_invalid(Trial trial) {
    assertInvalid(trial, Clusters.simulated("raft-votes"));
  }

  @Test
  void simulated_raft_without_its_safety_rules_elects_two_leaders(Trial trial) {
    assertTwoLeaders(trial, Clusters.simulated("raft-votes"));
  }

  @Test
  void simulated_correct_raft_is_valid(Trial trial) {
    Simulations.assertValid(RaftTrials.correct(trial.on(Clusters.simulated("raft"))));
  }

  @Test
  void simulated_elections_of_correct_raft_are_valid(Trial trial) {
    Simulations.assertValid(RaftTrials.elections(trial.on(Clusters.simulated("raft"))));
  }

  @Test
  void simulated_correct_raft_is_valid_under_membership_changes(Trial trial) {
    var changing = RingTrials.changing(Clusters.simulated("raft"));
    Simulations.assertValid(RaftTrials.members(trial.on(changing)));
  }

  @Test
  void simulated_correct_raft_is_valid_under_power_loss(Trial trial) {
    Simulations.assertValid(RaftTrials.onDisks(trial.on(Clusters.simulated("raft"))));
  }

  @Test
  void simulated_correct_raft_is_valid_under_everything(Trial trial) {
    var changing = RingTrials.changingMeanwhile(Clusters.unreliable(simulated()));
    Simulations.assertValid(StoreTrials.everything(trial.on(changing)));
  }

  @Test
  void simulated_correct_raft_is_valid_under_leader_turnover(Trial trial) {
    Simulations.assertValid(StoreTrials.turnover(trial.on(Clusters.unreliable(simulated()))));
  }

  @Test
  void simulated_correct_raft_is_valid_under_shifting_partitions(Trial trial) {
    var apart = Clusters.unreliable(Clusters.farApart(simulated()));
    Simulations.assertValid(StoreTrials.shifts(trial.on(apart)));
  }

  private static SimulatedBackend simulated() {
    return Clusters.simulated("raft", RaftTrials.SNAPSHOTS_SOON);
  }

  private static void assertInvalid(Trial trial, Backend backend) {
    Simulations.seeds()
        .assertAnomaly(RaftTrials.votes(trial.on(backend)), "lost-write", NEARLY_ALWAYS);
    Simulations.seeds()
        .assertAnomaly(RaftTrials.votes(trial.on(backend)), "stale-read", NEARLY_ALWAYS);
  }

  private static void assertTwoLeaders(Trial trial, Backend backend) {
    Simulations.seeds()
        .assertAnomaly(
            RaftTrials.restarts(trial.on(backend)), "two-leaders-in-one-term", NEARLY_ALWAYS);
  }
}
