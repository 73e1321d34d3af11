package dev.ordeal.systems.sample;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.services.Service;

/**
 * Holds the code of the guide on tolerating a known result, so that it is compiled. The fields
 * stand in for the reader's own objects.
 */
abstract class ToleratingFragments {
  Trial trial;
  Workload locks;

  Object excludeExperiments() {
    return trial
        .exclude("* for 65 s", "the nightly build runs these")
        .exclude("*: kill during the first start *", "migrations run in a separate job");
  }

  Object waiveFinding() {
    return trial.waive("link-unverified:app->cache");
  }

  Object expectsNothing() {
    return trial.workload(locks.expectsNothingOf("steal"));
  }

  Object failedRestarts() {
    return trial.expectsFailedRestarts("n3");
  }

  Object standbys() {
    return trial.standbys("n2");
  }

  Object lostWrites() {
    return Service.redis("cache")
        .arguments("--appendfsync", "everysec")
        .mayLoseWrites(ofSeconds(1));
  }

  Object exemptService() {
    return Service.container("mail", "axllent/mailpit").port(1025).exemptFromFaults();
  }
}
