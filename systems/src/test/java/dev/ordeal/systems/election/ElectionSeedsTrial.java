package dev.ordeal.systems.election;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the leader election trials with many seeds: {@code mvn verify -Ptrials -Dordeal.seeds=200}.
 */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class ElectionSeedsTrial {
  private static final double NEARLY_ALWAYS = 0.95;
  private static final String GREATEST = "election-greatest";
  private static final String TERMS = "election-terms";

  @Test
  void simulated_elections_of_the_greatest_are_convicted(Trial trial) {
    convict(trial.on(Clusters.simulated(GREATEST)));
  }

  @Test
  void simulated_elections_by_terms_are_acquitted(Trial trial) {
    Seeds.configured().assertValid(ElectionTrials.terms(trial.on(Clusters.simulated(TERMS))));
  }

  @Test
  void simulated_elections_by_terms_under_everything_are_acquitted(Trial trial) {
    Seeds.configured().assertValid(ElectionTrials.everything(trial.on(Clusters.simulated(TERMS))));
  }

  @Test
  void simulated_elections_by_terms_are_acquitted_while_partitions_shift(Trial trial) {
    var apart = Clusters.unreliable(Clusters.farApart(Clusters.simulated(TERMS)));
    Seeds.configured().assertValid(ElectionTrials.shifts(trial.on(apart)));
  }

  @Test
  void elections_of_the_greatest_on_processes_are_convicted(Trial trial) {
    convict(trial.on(Clusters.processes(GREATEST)));
  }

  @Test
  void elections_by_terms_on_processes_are_acquitted(Trial trial) {
    Seeds.configured().assertValid(ElectionTrials.terms(trial.on(Clusters.processes(TERMS))));
  }

  @Test
  @RequiresContainers
  void elections_of_the_greatest_in_containers_are_convicted(Trial trial) {
    convict(trial.on(Clusters.containers(GREATEST)));
  }

  @Test
  @RequiresContainers
  void elections_by_terms_in_containers_are_acquitted(Trial trial) {
    Seeds.configured().assertValid(ElectionTrials.terms(trial.on(Clusters.containers(TERMS))));
  }

  private static void convict(Trial trial) {
    Seeds.configured().assertAnomaly(ElectionTrials.greatest(trial), "split-brain", NEARLY_ALWAYS);
  }
}
