package dev.ordeal.harness.internal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the current Docker context is read from files like those that {@code docker context
 * create box --docker host=tcp://box:2375} writes.
 */
class DockerContextTest {
  /** The SHA-256 hash of "box". */
  private static final String FOLDER =
      "26f8567f2569182294c3fa5b9f9cb2270b554eef628b4c149cf82a42888ff4ae";

  @TempDir private Path home;

  @BeforeEach
  void create() throws IOException {
    var meta = Files.createDirectories(home.resolve(".docker/contexts/meta").resolve(FOLDER));
    Files.writeString(
        meta.resolve("meta.json"),
        "{\"Name\":\"box\",\"Metadata\":{},\"Endpoints\":"
            + "{\"docker\":{\"Host\":\"tcp://box:2375\",\"SkipTLSVerify\":false}}}");
  }

  @Test
  void the_current_context_gives_the_engine_address() throws IOException {
    Files.writeString(home.resolve(".docker/config.json"), "{\"currentContext\":\"box\"}");
    assertThat(DockerContext.current(Map.of(), home))
        .contains(new DockerContext("box", "tcp://box:2375"));
  }

  @Test
  void a_variable_comes_before_the_file() {
    assertThat(DockerContext.current(Map.of("DOCKER_CONTEXT", "box"), home)).isPresent();
    assertThat(DockerContext.current(Map.of("DOCKER_CONTEXT", "default"), home)).isEmpty();
  }

  @Test
  void without_a_context_there_is_no_address() {
    assertThat(DockerContext.current(Map.of(), home)).isEmpty();
  }
}
