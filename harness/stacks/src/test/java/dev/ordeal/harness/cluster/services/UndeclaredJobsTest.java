package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.internal.supervision.Supervision;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests services that, like those of a Compose file, may or may not be jobs. */
@Tag("ci")
class UndeclaredJobsTest {
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final Service EXITS = undeclared(Service.process("init", JAVA, "-version"));

  @TempDir private Path folder;

  private static Service undeclared(Service service) {
    return service.with(service.spec().possiblyJob(true));
  }

  @Test
  void a_service_that_succeeds_before_the_run_is_a_job_and_one_that_listens_is_not()
      throws IOException {
    var stack = Stack.of(Callers.process("app"), EXITS, undeclared(Callers.process("admin")));
    try (var cluster = Callers.open(stack, folder)) {
      assertThat(cluster.capability(Services.class).orElseThrow().all())
          .filteredOn(Services.Member::isJob)
          .allMatch(Services.Member::isExempt)
          .extracting(Services.Member::name)
          .containsExactly("init");
      var supervision = cluster.capability(Supervision.class).orElseThrow();
      supervision.beginFinalHeal(Duration.ZERO);
      assertThat(supervision.settle()).isEmpty();
      assertThat(supervision.newCrashes()).isEmpty();
    }
  }

  @Test
  void a_server_must_not_exit_even_with_code_0() {
    var app = Callers.process("app");
    for (Stack stack :
        List.of(Stack.of(EXITS), Stack.of(app.dependsOn(EXITS)), Stack.of(app, EXITS.port(80)))) {
      assertThatThrownBy(() -> Callers.open(stack, folder).close())
          .hasMessageContaining("init ended with exit code 0");
    }
  }
}
