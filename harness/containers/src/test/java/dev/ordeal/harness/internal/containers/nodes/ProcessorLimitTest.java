package dev.ordeal.harness.internal.containers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.HostConfig;
import org.junit.jupiter.api.Test;

/**
 * Tests the CPU limits that are sent to the container engine to starve a node and to restore it.
 */
class ProcessorLimitTest {

  private static void becomes(HostConfig before, double share, String pressed, String restored) {
    assertThat(ProcessorLimit.pressed(before, share)).hasToString(pressed);
    assertThat(ProcessorLimit.restored(before)).hasToString(restored);
  }

  @Test
  void a_node_without_a_limit_has_none_again() {
    becomes(
        new HostConfig(),
        0.25,
        "{\"CpuPeriod\":100000,\"CpuQuota\":25000}",
        "{\"CpuPeriod\":100000,\"CpuQuota\":-1}");
  }

  @Test
  void a_node_with_a_number_of_processors_gets_it_back() {
    becomes(
        new HostConfig().withNanoCPUs(1_500_000_000L),
        0.25,
        "{\"NanoCpus\":250000000}",
        "{\"NanoCpus\":1500000000}");
  }

  @Test
  void a_node_with_a_quota_of_another_period_gets_both_back() {
    becomes(
        new HostConfig().withCpuPeriod(50_000L).withCpuQuota(40_000L),
        0.25,
        "{\"CpuPeriod\":100000,\"CpuQuota\":25000}",
        "{\"CpuPeriod\":50000,\"CpuQuota\":40000}");
  }

  @Test
  void a_fault_gives_no_node_more_than_it_had() {
    becomes(
        new HostConfig().withNanoCPUs(100_000_000L),
        0.5,
        "{\"NanoCpus\":100000000}",
        "{\"NanoCpus\":100000000}");
  }

  @Test
  void a_limit_is_never_below_the_minimum_of_the_engine() {
    assertThat(ProcessorLimit.pressed(new HostConfig(), 0).get("CpuQuota").getAsLong())
        .isEqualTo(1_000);
  }
}
