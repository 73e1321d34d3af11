package dev.ordeal.systems.sample;

import static dev.ordeal.nemesis.Fault.deploy;
import static dev.ordeal.nemesis.Fault.disconnect;
import static dev.ordeal.nemesis.Fault.failover;
import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.loseResponses;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Shape.HALVES;
import static dev.ordeal.nemesis.Shape.link;
import static dev.ordeal.nemesis.Sweep.Action.CRASH;
import static dev.ordeal.nemesis.Sweep.Action.DELAY;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.it;
import static dev.ordeal.nemesis.Targets.named;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.Experiments;
import dev.ordeal.nemesis.Failover;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Trigger;
import java.util.Map;

/**
 * Holds the code of the reference of faults and plans, so that it is compiled. The fields stand in
 * for the reader's own objects.
 */
abstract class FaultReferenceFragments {
  Trial trial;
  Service app;

  Object maintenance(Http http) {
    return CustomFault.maintenance(
        "defragment",
        "etcd",
        node ->
            http.at(node.direct(node.name()))
                .post("/v3/maintenance/defragment")
                .json(Map.of())
                .send());
  }

  Object leavingFaultsOut() {
    return Experiments.of(trial.faults(Plan.everything().without(kill(named("db")))));
  }

  Object faults() {
    return trial.faults(partition(HALVES).every(ofSeconds(5)));
  }

  Object linksInUse() {
    return partition(HALVES).withoutTraffic();
  }

  Object faultsOfDependencies() {
    return loseResponses(link("app", "db"), 0.1);
  }

  Object namedRequests() {
    return disconnect(link("app", "db")).atRequest("INSERT orders").atMost(1);
  }

  Object failover2() {
    return failover(named("db"), Failover.READ_ONLY);
  }

  Object deployments() {
    return deploy(named("app"), ofSeconds(5), "v2");
  }

  Object diskFaultsPowerLossAndFsync() {
    return trial.on(Stack.of(app.withDisks())).faults(powerLoss().every(ofSeconds(10)));
  }

  Object schedules() {
    return Plan.when(Trigger.logs(all(), "elected"), kill(it()).once(ofSeconds(1)));
  }

  Object sweeps() {
    return trial
        .faults(Plan.sweep().of("app").in("shop.orders").with(CRASH, DELAY))
        .time(ofMinutes(5));
  }
}
