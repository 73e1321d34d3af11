package dev.ordeal.projects;

import dev.ordeal.harness.cluster.containers.ContainerEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
    // Under root, PostgreSQL runs as another user, who may be unable to reach the checkout.
    var readable =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x"));
    Path runs = Files.createTempDirectory("ordeal-shop", readable);
    Example.copy("shop").assertTestsPass(Map.of("ORDEAL_RESULTS", runs.toString()));
    Build.delete(runs);
  }

  @Test
  void the_shop_passes_in_containers() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    ContainerEngine.problem().ifPresent(Assumptions::abort);
    Example.copy("shop").assertIntegrationTestsPass(LocalImages.environment());
  }
}
