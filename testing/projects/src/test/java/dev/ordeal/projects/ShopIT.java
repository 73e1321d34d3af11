package dev.ordeal.projects;

import dev.ordeal.harness.internal.containers.engine.Engine;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the shop's trials: as processes, with Compose, with Testcontainers and in a Spring Boot
 * test. The images are built from the installed programs. The trials need Docker, Compose, and
 * Debian's {@code postgresql} and {@code redis-server}.
 */
@Tag("benchmark")
class ShopIT {
  @Test
  void the_shop_passes_as_processes() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    Example.copy("shop").assertTestsPass(Example.quick(Map.of()));
  }

  @Test
  void the_shop_passes_in_containers() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    Engine.problem().ifPresent(Assumptions::abort);
    Example.copy("shop").assertIntegrationTestsPass(Example.quick(LocalImages.environment()));
  }
}
