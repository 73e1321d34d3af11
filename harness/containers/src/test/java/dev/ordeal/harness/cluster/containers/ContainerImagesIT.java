package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.reaper.Ownership;
import dev.ordeal.toxiproxy.ToxiproxyMain;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.TestcontainersConfiguration;

/** Tests the images, user-defined containers and files from which container nodes are created. */
@Tag("ci")
@NeedsEngine
class ContainerImagesIT {
  @TempDir private Path folder;
  private Site site;

  @BeforeEach
  void make_a_site() throws IOException {
    var logs = Files.createDirectory(folder.resolve("logs"));
    site = new Site(42, logs, Files.createDirectory(folder.resolve("data")));
  }

  @Test
  void an_image_of_the_original_proxy_server_serves_as_well() throws Exception {
    var image = "ordeal/test-of-toxiproxy:1";
    makeToxiproxyImage(image);
    try (var cluster = TestNodes.backend(2).proxies(ProxyServer.original(image)).open(site)) {
      TestNodes.judge(cluster);
      TestNodes.assertApiIsPrivate();
    }
  }

  /** Builds an image whose entry point, like Toxiproxy's, is a server that takes options. */
  private void makeToxiproxyImage(String image) throws IOException {
    var server = JavaImage.holding(ToxiproxyMain.class, Gson.class).build();
    build(
        image,
        """
        FROM %s
        ENTRYPOINT ["java", "-XX:+UseSerialGC", "-cp", "/app/*", "%s"]
        CMD ["-host=0.0.0.0"]
        """
            .formatted(server, ToxiproxyMain.class.getName()));
  }

  private void build(String image, String dockerfile) throws IOException {
    var context = Files.createTempDirectory(folder, "image");
    Files.writeString(context.resolve("Dockerfile"), dockerfile);
    new Images(Engine.find()).build(image, "test", context);
  }

  @Test
  void an_image_is_built_again_if_the_name_of_its_base_has_moved() throws IOException {
    var base = "localhost/ordeal-test/moving:1";
    for (String version : new String[] {"VERSION=1", "VERSION=2"}) {
      build(base, "FROM " + TestNodes.IMAGE.build() + "\nENV " + version + "\n");
      String image = TestNodes.IMAGE.onBase(base).build();
      assertThat(Engine.find().client().inspectImageCmd(image).exec().getConfig().getEnv())
          .contains(version);
    }
  }

  @Test
  void a_failed_build_shows_the_error_of_the_engine() {
    assertThatThrownBy(() -> build("ordeal/test-of-failure:1", "FROM scratch\nCOPY absent /\n"))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("ordeal/test-of-failure:1", "absent");
  }

  /** A mirror prefix leads to a stand-in, so that the real base image is never replaced. */
  @Test
  void on_other_platforms_an_image_is_built_on_a_jre_image() throws Exception {
    var engine = Engine.find();
    var mirror = "localhost/ordeal-test/";
    var base = mirror + "eclipse-temurin:" + Runtime.version().feature() + "-jre";
    build(base, "FROM " + TestNodes.IMAGE.build() + "\nENV STAND_IN=yes\n");
    var settings = TestcontainersConfiguration.getInstance().getUserProperties();
    settings.setProperty("hub.image.name.prefix", mirror);
    String image;
    try {
      image = TestNodes.IMAGE.builder().build(engine, Platform.of("Mac OS X", "aarch64"));
      assertThat(TestNodes.IMAGE.builder().build(engine, Platform.of("Windows 11", "amd64")))
          .isEqualTo(image);
    } finally {
      settings.remove("hub.image.name.prefix");
    }

    assertThat(engine.client().inspectImageCmd(image).exec().getConfig().getEnv())
        .contains("STAND_IN=yes");
    assertThat(image).isEqualTo(TestNodes.IMAGE.onBase(base).build());
    try (var cluster =
        ContainerBackend.of(1, image).command(TestNodeCommand::withClass).open(site)) {
      var on = new ClusterDriver(cluster);
      assertThat(on.call(on.node(1), Map.of("type", "ping"))).containsEntry("type", "ping_ok");
    }
  }

  @Test
  void containers_that_the_user_set_up_become_nodes() throws Exception {
    var image = TestNodes.IMAGE.build();
    var backend =
        ContainerBackend.of(
                2,
                place ->
                    new GenericContainer<>(DockerImageName.parse(image))
                        .withCommand(TestNodeCommand.withClass(place).toArray(String[]::new))
                        .waitingFor(Wait.forLogMessage(".*serving.*", 1)))
            .port(7123);
    try (var cluster = backend.open(site)) {
      TestNodes.judge(cluster);
    }
  }

  @Test
  void a_missing_image_is_rejected_with_a_hint() {
    assertThatThrownBy(() -> ContainerBackend.of(1, "ordeal/no-such-image:0").open(site))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("ordeal/no-such-image:0")
        .hasMessageContaining("JavaImage");
  }

  @Test
  void a_node_finds_the_files_that_it_was_given() throws Exception {
    var configured = TestNodes.backend(1).file("/etc/my.conf", "I am ${name}");
    try (var cluster = configured.open(site)) {
      var n1 = cluster.nodes().get(0).name();
      var owned = Map.of(Labels.OWNER, Ownership.ofThisJvm().toString(), Labels.NODE, n1);
      var docker = Engine.find().client();
      var id = docker.listContainersCmd().withLabelFilter(owned).exec().get(0).getId();
      try (var file = docker.copyArchiveFromContainerCmd(id, "/etc/my.conf").exec()) {
        assertThat(new String(file.readAllBytes(), StandardCharsets.UTF_8)).contains("I am n1");
      }
    }
  }
}
