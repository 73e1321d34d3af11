package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.internal.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the condition {@code service_healthy} with what Docker Compose does for the same file.
 */
@NeedsEngine
@Tag("ci")
class ComposeHealthIT {
  private static final String CHECK = "HEALTHCHECK --interval=1s --retries=60 CMD ";
  private static final String OF_IMAGE =
      CHECK + "[\"java\", \"" + mark("image") + "\", \"-version\"]";
  private static final String MISSING = "no health check";

  private final String name = "ordeal-test-" + UUID.randomUUID();
  @TempDir private Path folder;

  /** Returns an option with which a JVM leaves a file. */
  private static String mark(String file) {
    return "-Xlog:gc:file=/" + file + "::filecount=0";
  }

  /** Returns the lines of the image, the setting of the file, and which check must have run. */
  static Stream<Arguments> cases() {
    return Stream.of(
        Arguments.of(OF_IMAGE, "{}", "image"),
        Arguments.of(OF_IMAGE, "{interval: 1s500ms, timeout: 1m}", "image"),
        Arguments.of(OF_IMAGE, "{test: [], disable: false}", "image"),
        Arguments.of(OF_IMAGE, "{test: [CMD, java, '" + mark("file") + "', -version]}", "file"),
        Arguments.of(OF_IMAGE, "{disable: true}", MISSING),
        Arguments.of(OF_IMAGE, "{test: [NONE]}", MISSING),
        Arguments.of("HEALTHCHECK NONE", "{}", MISSING),
        Arguments.of("", "{interval: 1s}", MISSING),
        Arguments.of("", "{}", MISSING));
  }

  private Stack stack(String image, String check, String condition) throws IOException {
    String base = Callers.IMAGE.build();
    Files.writeString(folder.resolve("Dockerfile"), "FROM " + base + "\nEXPOSE 5432\n" + image);
    String text =
        """
        name: %1$s
        services:
          app:
            image: %2$s
            command: %3$s app 0.0.0.0 8080
            expose: [8080]
            depends_on: {db: {condition: %4$s}}
          db:
            build: .
            command: %3$s db 0.0.0.0 5432
            healthcheck: %5$s
        """
            .formatted(name, base, Caller.class.getName(), condition, check);
    return Compose.file(Files.writeString(folder.resolve("compose.yaml"), text)).stack("app");
  }

  private Command.Result compose(String arguments) throws Exception {
    String program = "$(docker compose version >&2 && echo docker compose || echo docker-compose) ";
    var process = new ProcessBuilder("sh", "-c", program + arguments).directory(folder.toFile());
    return Command.run(Duration.ofMinutes(5), process);
  }

  @AfterEach
  void remove() throws Exception {
    compose("down --timeout 0 --rmi local");
  }

  /** The engine's own first check comes too late to leave the file. */
  @Test
  void the_check_of_the_image_has_passed_when_the_dependent_starts() throws Exception {
    assertChecked(stack(OF_IMAGE.replace("=1s", "=1h"), "{}", "service_healthy"), "image");
  }

  private void assertChecked(Stack stack, String mark) throws IOException {
    try (var cluster = Callers.open(stack, folder)) {
      assertThat(Stream.of("image", "file"))
          .filteredOn(file ->
              Caller.request(Callers.node(cluster, "app").direct("db"), "read /" + file)
                  .contains("[gc]"))
          .containsExactly(mark);
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void the_same_check_runs_as_in_compose(String image, String check, String mark) throws Exception {
    stack(image, check, "service_healthy");
    var up = compose("up --detach");
    Stack stack = stack(image.replace("=1s", "=1h"), check.replace("1s", "1h"), "service_healthy");

    if (mark.equals(MISSING)) {
      assertThat(up.text()).contains("no healthcheck configured");
      assertThatThrownBy(() -> Callers.open(stack, folder).close())
          .isInstanceOf(SetupFailure.class)
          .hasMessageContainingAll("services.app.depends_on.db", MISSING, "service_started");
    } else {
      assertThat(up.isSuccess()).as(up.text()).isTrue();
      assertThat(compose("cp db:/" + mark + " copy").isSuccess()).isTrue();
      assertChecked(stack, mark);
    }
  }

  @Test
  void a_failing_check_of_the_image_matters_only_to_service_healthy() throws Exception {
    String failing = CHECK + "[\"java\", \"--no-such-option\"]";
    Callers.open(stack(failing, "{}", "service_started"), folder).close();
    assertThat(compose("up --detach").isSuccess()).isTrue();

    assertUnhealthy(stack(failing, "{retries: 1}", "service_healthy"), "--no-such-option");
  }

  @Test
  void a_check_that_exceeds_its_timeout_fails() throws Exception {
    assertUnhealthy(
        stack(OF_IMAGE, "{timeout: 1ms, retries: 1}", "service_healthy"), "timeout of 1 ms");
  }

  /** The image has no {@code /bin/sh}. */
  @Test
  void the_shell_form_ignores_the_shell_of_the_image() throws Exception {
    assertUnhealthy(
        stack("SHELL [\"java\"]\n" + CHECK + "-version", "{retries: 1}", "service_healthy"),
        "/bin/sh");
  }

  private void assertUnhealthy(Stack stack, String cause) throws Exception {
    assertThat(compose("up --detach").text()).contains("unhealthy");
    var brief = stack.with("db", db -> db.startTimeout(Duration.ofSeconds(15)));
    assertThatThrownBy(() -> Callers.open(brief, folder).close())
        .hasMessageContainingAll("its health check", cause);
  }

  @Test
  void each_time_is_inherited_by_itself_and_extends_the_start_timeout() throws IOException {
    String image = OF_IMAGE.replace("--retries=60", "--retries=4 --start-period=2m");
    var db = stack(image, "{interval: 1m0.5s, retries: 0}", "service_healthy").service("db").spec();

    assertThat(db.runner().resolve(db).nodes().startTimeout())
        .hasMillis(120_000 + 4 * (60_500 + 30_000));
  }
}
