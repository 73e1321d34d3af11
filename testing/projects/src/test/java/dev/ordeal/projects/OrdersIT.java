package dev.ordeal.projects;

import dev.ordeal.harness.internal.containers.engine.Engine;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the example {@code orders}, from which the tutorial for applications takes its code. */
class OrdersIT {
  @BeforeAll
  static void requirePostgresql() throws IOException {
    Programs.assumeInstalled();
  }

  @Test
  void every_test_passes() throws IOException, InterruptedException {
    Example.copy("orders").assertTestsPass(Map.of());
  }

  @Test
  @Tag("benchmark")
  void the_trial_of_the_compose_guide_passes() throws IOException, InterruptedException {
    Engine.problem().ifPresent(Assumptions::abort);

    Example.copy("orders", "orders in compose")
        .assertIntegrationTestsPass(LocalImages.environment());
  }
}
