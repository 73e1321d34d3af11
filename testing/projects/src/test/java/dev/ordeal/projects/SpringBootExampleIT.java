package dev.ordeal.projects;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the trial of the Spring Boot guide. It runs alone, because it has two Spring stacks. */
@Isolated
@Tag("long")
class SpringBootExampleIT {
  @Test
  void the_service_of_the_guide_passes() throws IOException, InterruptedException {
    Programs.assumeInstalled();
    Example.copy("spring-boot").assertTestsPass(Map.of());
  }
}
