package dev.ordeal.projects;

import dev.ordeal.harness.cluster.containers.ContainerEngine;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * Runs the shop's trials: as processes, with Compose, with Testcontainers and in a Spring Boot
 * test.
 */
class ShopIT {
  @Test
  void the_shop_passes_as_processes() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    Example.copy("shop").assertTestsPass(Map.of());
  }

  @Test
  void the_shop_passes_in_containers() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    ContainerEngine.problem().ifPresent(Assumptions::abort);
    Example.copy("shop").assertIntegrationTestsPass(LocalImages.environment());
  }
}
