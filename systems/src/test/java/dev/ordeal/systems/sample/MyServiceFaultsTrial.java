package dev.ordeal.systems.sample;

import static dev.ordeal.nemesis.Fault.loseResponses;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.reset;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.Retries;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.workloads.Counters;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that lost responses cause no false violations for the correct {@link MyService}, and that
 * retries without an idempotency key are detected.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class MyServiceFaultsTrial {

  @Test
  void a_correct_service_is_valid_under_client_partitions(Trial trial) throws IOException {
    // The faults take turns, because a partition masks the probe of a reset.
    var resets =
        reset(Shape.CLIENTS).every(ofSeconds(3)).lasting(ofSeconds(1)).after(ofMillis(500));
    var cuts =
        partition(Shape.CLIENTS).every(ofSeconds(3)).lasting(ofMillis(600)).after(ofSeconds(2));

    run(trial, MyServiceTest.COUNTER, Plan.together(cuts, resets)).assertValid();
  }

  @Test
  void a_retry_without_an_idempotency_key_counts_twice(Trial trial) throws IOException {
    var eager =
        Http.within(ofSeconds(1))
            .retrying(Retries.upTo(9).pausing(ofMillis(100)))
            .connector(http ->
                Client.on("increment", op -> http.post("/counter/up").complete(op))
                    .on("read", op -> http.get("/counter").complete(op)));
    // A reset only rarely falls between an increment and its response.
    var losses = loseResponses(Shape.CLIENTS, 0.2).every(ofSeconds(3)).lasting(ofSeconds(2));
    run(trial, Counters.of(eager).growing().exact(), losses).assertAnomaly("repeated-increment");
  }

  private static Run run(Trial trial, Workload workload, Plan faults) throws IOException {
    try (var service = new MyService(false)) {
      return trial
          .workload(workload)
          .on(RunningBackend.at(service.address()))
          .faults(faults)
          .time(ofSeconds(8))
          .run();
    }
  }
}
