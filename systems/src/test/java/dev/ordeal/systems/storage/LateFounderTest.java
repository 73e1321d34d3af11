package dev.ordeal.systems.storage;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.Clusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A regression test of the mirrored array, as exploration printed it. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class LateFounderTest {

  @Test
  void a_block_that_arrived_while_the_array_was_forming_survives_a_crash(Trial trial) {
    var plan =
        Plan.parse(
            """
            timeline [
              at 38 ms: pause n5,n3, for 1172 ms
              at 1209 ms: partition n5+n2|n4+n3 blackhole, for 1 s
              at 2259 ms: kill n2,n3, for 1 ms
            ]\
            """);
    var nodes = Clusters.unreliable(Clusters.simulated("storage-mirrored"));
    DiskTrials.everything(trial.on(nodes))
        .seed(6857315326L)
        .concurrency(5)
        .pace(0.032)
        .contention(100)
        .time(ofSeconds(2).plusMillis(400))
        .faults(plan)
        .run()
        .assertNoViolation();
  }
}
