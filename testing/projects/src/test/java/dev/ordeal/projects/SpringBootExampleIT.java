package dev.ordeal.projects;

import dev.ordeal.harness.internal.containers.engine.Engine;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the trials of the Spring Boot guide. */
@Tag("benchmark")
class SpringBootExampleIT {
  @Test
  void the_service_of_the_guide_passes() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    Example.copy("spring-boot").assertTestsPass(Example.quick(Map.of()));
  }

  @Test
  void the_spring_boot_test_of_the_guide_passes() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    Engine.problem().ifPresent(Assumptions::abort);
    Example.copy("spring-boot", "spring-boot in process")
        .assertIntegrationTestsPass(Example.quick(LocalImages.substitution()));
  }
}
