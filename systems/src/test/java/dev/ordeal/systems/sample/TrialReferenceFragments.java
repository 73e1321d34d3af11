package dev.ordeal.systems.sample;

import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Shape.HALVES;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.reference.ReferenceSystem;
import dev.ordeal.workloads.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Holds the code of the reference of trials and their results, so that it is compiled. The fields
 * stand in for the reader's own objects.
 */
abstract class TrialReferenceFragments {
  Trial trial;
  Workload store;

  @RegisterExtension
  static final OrdealExtension ORDEAL =
      OrdealExtension.on(ReferenceSystem.named("ring-atomic").simulated());

  @Test
  void survives_partitions(Trial trial) {
    trial.workload(store).faults(partition(HALVES).every(ofSeconds(5))).run().assertValid();
  }

  Object preparingCluster() {
    return trial.setup(
        nodes -> Http.within(ofSeconds(5)).at(nodes.get(0).direct("app")).post("/init").send());
  }

  void referenceSystems() {
    var ring = ReferenceSystem.named("ring-atomic");
    trial
        .on(ring.simulated())
        .workload(Stores.of(ring.client()).linearizable())
        .faults(Plan.calm())
        .run()
        .assertValid();
  }
}
