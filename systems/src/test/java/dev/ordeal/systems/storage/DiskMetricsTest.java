package dev.ordeal.systems.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the metrics that redundant disks log. */
class DiskMetricsTest {
  @Test
  void a_metric_that_is_no_part_of_a_total_states_none() {
    var simulator = new Simulator(11, 5, Systems.named("storage-mirrored", Map.of()));
    simulator.run(Duration.ofSeconds(5));

    assertThat(simulator.logged())
        .filteredOn(line -> line.startsWith("figure "))
        .containsOnly("figure damaged-blocks was 0", "figure space-as-percent-of-data was 500");
  }
}
