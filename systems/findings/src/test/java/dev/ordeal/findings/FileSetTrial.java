package dev.ordeal.findings;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Sets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One small JVM service under {@link Plan#everything()}, without any tuning. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
@Needs(Need.DISKS)
class FileSetTrial {
  private static final Client.Connector CLIENT =
      Http.within(ofSeconds(2))
          .connector(http ->
              Client.on("add", op -> http.post("/elements").json(op.value()).complete(op))
                  .on("read", op -> http.get("/elements").complete(op)));

  @Test
  void a_service_that_syncs_withstands_everything(Trial trial) {
    Seeds.configured(1).assertValid(on(trial, true));
  }

  @Test
  void a_service_that_does_not_sync_loses_elements(Trial trial) {
    Seeds.configured(1).assertAnomaly(on(trial, false), "lost-element", 0.9);
  }

  private static Trial on(Trial trial, boolean syncs) {
    var service =
        JavaCommand.of(FileSetService.class).arguments("${host}", "${port}", "${data}", "" + syncs);
    return trial
        .on(ProcessBackend.of(1, service).withDisks())
        .workload(Sets.durable(CLIENT))
        .faults(Plan.everything())
        .time(ofSeconds(60));
  }
}
