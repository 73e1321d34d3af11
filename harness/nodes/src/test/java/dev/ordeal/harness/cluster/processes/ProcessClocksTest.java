package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.ClockConformance;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.clock.NeedsFaketime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the clock conformance tests on the process backend. */
@NeedsFaketime
@Tag("ci")
class ProcessClocksTest extends ClockConformance {
  private static final ReusedCluster STANDING =
      new ReusedCluster(ProcessBackend.of(2, TestNodes.command()).withClocks());

  @Override
  protected Backend backend(int nodes) {
    return ProcessBackend.of(nodes, TestNodes.command()).withClocks();
  }

  @Override
  protected Optional<ReusedCluster> standing() {
    return Optional.of(STANDING);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_silent_node_that_hangs_is_reported_with_a_hint(@TempDir Path logs) {
    var silent =
        ProcessBackend.of(1, place -> List.of("/bin/sh", "-c", "exec sleep 60"))
            .startTimeout(Duration.ofMillis(200))
            .withClocks();

    assertThatThrownBy(() -> silent.open(new Site(1, logs, logs.resolve("data"))).close())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("try it without withClocks()");
  }

  @AfterAll
  static void closeReusedCluster() {
    STANDING.close();
  }
}
