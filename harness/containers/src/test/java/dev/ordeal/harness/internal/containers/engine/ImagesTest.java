package dev.ordeal.harness.internal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.images.JavaImageBuilder;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.utility.TestcontainersConfiguration;

/** Tests how image names are resolved (default tag, registry mirror) and when images are pulled. */
class ImagesTest {
  private static final String MIRROR = "hub.image.name.prefix";

  @BeforeAll
  static void requires_the_default_registry() {
    FakeEngine.assumeDefaultRegistry();
  }

  @AfterEach
  void forget_the_mirror() {
    TestcontainersConfiguration.getInstance().getUserProperties().remove(MIRROR);
  }

  /** Configures a registry mirror, as a line in ~/.testcontainers.properties would. */
  private static void useMirror() {
    TestcontainersConfiguration.getInstance()
        .getUserProperties()
        .setProperty(MIRROR, "mirror.example/hub/");
  }

  @ParameterizedTest
  @CsvSource({
    "redis, redis:latest",
    "redis:7, redis:7",
    "ghcr.io/shopify/toxiproxy, ghcr.io/shopify/toxiproxy:latest",
    "host:5000/my/server, host:5000/my/server:latest"
  })
  void an_image_without_a_tag_is_the_latest_and_not_all_there_are(String image, String pulled)
      throws IOException {
    try (var engine = new FakeEngine(true)) {
      assertThat(new Images(engine.found()).require(image)).isEqualTo(pulled);
      assertThat(engine.pulls).containsExactly(pulled);
    }
  }

  @Test
  void an_image_comes_from_the_mirror_that_the_user_set_for_testcontainers() throws IOException {
    useMirror();
    try (var engine = new FakeEngine(true)) {
      assertThat(new Images(engine.found()).require("redis:7"))
          .isEqualTo("mirror.example/hub/redis:7");
      assertThat(engine.pulls).containsExactly("mirror.example/hub/redis:7");
    }
  }

  @Test
  void a_locally_built_image_is_not_looked_up_on_a_mirror() {
    useMirror();
    assertThat(Images.named("localhost/ordeal/program:1")).isEqualTo("localhost/ordeal/program:1");
    assertThat(Images.container("made/here:1").getImage().toString()).contains("=made/here:1,");
  }

  @ParameterizedTest
  @CsvSource({"Mac OS X, aarch64, macOS", "Windows 11, amd64, Windows", "Linux, amd64, arm64"})
  void a_jdk_that_the_engine_cannot_run_is_replaced_by_a_jre_image(
      String os, String arch, String why) throws IOException {
    var jre = "eclipse-temurin:" + Runtime.version().feature() + "-jre";
    try (var engine = new FakeEngine(false)) {
      assertThatThrownBy(
              () -> JavaImageBuilder.of(List.of()).build(engine.found(), Platform.of(os, arch)))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContainingAll(jre, why, "docker load");
      assertThat(engine.pulls).containsExactly(jre);
    }
  }

  @Test
  void a_missing_image_is_requested_from_the_registry_only_once() throws IOException {
    try (var engine = new FakeEngine(false)) {
      var images = new Images(engine.found());
      assertThat(images.obtain("no/such:1")).isFalse();
      assertThat(images.obtain("no/such:1")).isFalse();
      assertThat(engine.pulls).hasSize(1);
      assertThatThrownBy(() -> images.require("no/such:1"))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining("no/such:1");
    }
  }
}
