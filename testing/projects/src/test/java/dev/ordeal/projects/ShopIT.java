package dev.ordeal.projects;

import dev.ordeal.harness.cluster.containers.ContainerEngine;
import java.io.IOException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Runs the shop's trials that need images: Compose, Testcontainers and a Spring Boot test. */
class ShopIT {
  @Test
  void the_shop_passes_in_containers() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    ContainerEngine.problem().ifPresent(Assumptions::abort);
    Example.copy("shop").assertIntegrationTestsPass(LocalImages.environment());
  }
}
