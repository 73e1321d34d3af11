package dev.ordeal.systems.sample;

import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.logs.LogAnomaly;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.OffsetLogs;

/**
 * Holds the code of the guide on tolerating a known result, so that it is compiled. The fields
 * stand in for the reader's own objects.
 */
abstract class ToleratingFragments {
  Trial trial;
  Workload locks;
  Actions orders;
  Client.Connector connector;

  Object excludeExperiments() {
    return trial
        .exclude("* for 65 s", "the nightly build runs these")
        .exclude("*: kill during the first start *", "migrations run in a separate job");
  }

  Object waiveFinding() {
    return trial.waive("link-unverified:app->cache");
  }

  Object declareWhatIsCorrect() {
    return trial.workload(locks.expectsNothingOf("steal"));
  }

  Object declareWhatIsCorrect2() {
    return trial.workload(OffsetLogs.of(connector).allowing(LogAnomaly.DUPLICATE_RECORD));
  }

  Object declareWhatIsCorrect3() {
    return trial.expectsFailedRestarts("n3");
  }

  Object declareWhatIsCorrect4() {
    return trial.standbys("n2");
  }

  Object declareWhatIsCorrect5() {
    return trial.workload(orders.otherWriters("heartbeat-*"));
  }

  void declareWhatIsCorrect6() {
    var cache =
        Service.redis("cache").arguments("--appendfsync", "everysec").mayLoseWrites(ofSeconds(1));
    var mail = Service.container("mail", "axllent/mailpit").port(1025).exemptFromFaults();
  }
}
