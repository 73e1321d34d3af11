package dev.ordeal.systems.sample;

import static dev.ordeal.nemesis.explore.FaultClass.CLOCK_SKEW;
import static dev.ordeal.nemesis.explore.FaultClass.DISK_LOSS;
import static java.time.Duration.ofMinutes;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.nemesis.explore.Counterexample;
import dev.ordeal.nemesis.explore.Exploration;
import dev.ordeal.nemesis.explore.FaultModel;
import dev.ordeal.results.run.Outcome;
import java.util.List;

/** The code of the manual's page on exploration, which must compile. */
final class ExplorationFragments {

  static void options(Trial trial, Workload store, SimulatedNode.Factory replica) {
    Exploration.of(trial.workload(store))
        .tolerating(FaultModel.standard().with(CLOCK_SKEW).atMost(1, DISK_LOSS))
        .vary("nodes", List.of(3, 5), (t, nodes) -> t.on(SimulatedBackend.of(nodes, replica)))
        .run(ofMinutes(2))
        .assertValid();
  }

  static void shrink(Trial trial) {
    Run run = trial.run();
    if (run.outcome() == Outcome.INVALID) {
      Counterexample.shrink(run);
    }
  }
}
