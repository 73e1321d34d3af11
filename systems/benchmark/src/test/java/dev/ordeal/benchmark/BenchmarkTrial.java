package dev.ordeal.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the benchmark from Maven, with the arguments in {@code -Dbenchmark}. */
@Tag("benchmark")
class BenchmarkTrial {
  @Test
  void every_run_has_a_verdict_and_no_control_is_invalid() {
    assertThat(Benchmark.execute(System.getProperty("benchmark", "all").split(" +"))).isZero();
  }
}
