package dev.ordeal.harness.internal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.SetupFailure;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that the helper images of Testcontainers are pulled when needed, and that a failed pull is
 * explained. Uses a {@link FakeEngine}.
 */
class EnginePreparationTest {
  private static final Map<String, String> NO_CLEANER =
      Map.of("TESTCONTAINERS_RYUK_DISABLED", "true");

  @BeforeAll
  static void requires_the_default_registry() {
    FakeEngine.assumeDefaultRegistry();
  }

  private static EnginePreparation preparation(
      FakeEngine engine, Map<String, String> environment, boolean hostKnown) {
    return new EnginePreparation(new Images(engine.found()), environment, hostKnown);
  }

  @Test
  void a_failed_pull_of_ryuk_names_the_variable_that_disables_it() throws IOException {
    try (var engine = new FakeEngine(false)) {
      assertThatThrownBy(() -> preparation(engine, Map.of(), true).prepare())
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining("testcontainers/ryuk:")
          .hasMessageContaining("TESTCONTAINERS_RYUK_DISABLED=true")
          .hasMessageContaining("simulated and processes");
    }
  }

  @Test
  void ryuk_is_pulled_once() throws IOException {
    try (var engine = new FakeEngine(true)) {
      preparation(engine, Map.of(), true).prepare();
      preparation(engine, Map.of(), true).prepare();
      assertThat(engine.pulls)
          .singleElement()
          .asString()
          .matches("testcontainers/ryuk:\\d+\\.\\d+\\.\\d+");
    }
  }

  @Test
  void no_image_is_needed_if_ryuk_is_disabled_and_the_host_is_known() throws IOException {
    try (var engine = new FakeEngine(false)) {
      assertThatCode(() -> preparation(engine, NO_CLEANER, true).prepare())
          .doesNotThrowAnyException();
      assertThat(engine.pulls).isEmpty();
    }
  }

  @Test
  void a_host_that_only_a_container_can_find_takes_an_image() throws IOException {
    try (var engine = new FakeEngine(false)) {
      assertThatThrownBy(() -> preparation(engine, NO_CLEANER, false).prepare())
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining("alpine:")
          .hasMessageContaining("TESTCONTAINERS_HOST_OVERRIDE=127.0.0.1");
    }
  }
}
