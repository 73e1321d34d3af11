package dev.ordeal.systems.paxos;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Simulations;
import dev.ordeal.systems.replicated.StoreTrials;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the trials of the Paxos variants in simulation with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class PaxosSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;

  @Test
  void simulated_plain_majority_voting_is_invalid(Trial trial) {
    var votes = PaxosTrials.votes(trial.on(Clusters.simulated("paxos-votes")));
    Simulations.seeds().assertAnomaly(votes, "changed-decision", NEARLY_ALWAYS);
  }

  @Test
  void simulated_single_decree_paxos_is_valid(Trial trial) {
    Simulations.assertValid(PaxosTrials.single(trial.on(Clusters.simulated("paxos-single"))));
  }

  @Test
  void simulated_logs_are_valid(Trial trial) {
    Simulations.assertValid(PaxosTrials.log(trial.on(Clusters.simulated("paxos-log"))));
  }

  @Test
  void simulated_logs_are_valid_under_everything(Trial trial) {
    Simulations.assertValid(
        StoreTrials.everything(trial.on(Clusters.simulatedUnreliable("paxos-log"))));
  }

  @Test
  void simulated_logs_are_valid_under_leader_turnover(Trial trial) {
    Simulations.assertValid(
        StoreTrials.turnover(trial.on(Clusters.simulatedUnreliable("paxos-log"))));
  }

  @Test
  void simulated_logs_are_valid_under_continuous_partitions(Trial trial) {
    var farApart = Clusters.unreliable(Clusters.farApart(Clusters.simulated("paxos-log")));
    Simulations.assertValid(StoreTrials.shifts(trial.on(farApart)));
  }
}
