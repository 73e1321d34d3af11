package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.reaper.Ownership;
import dev.ordeal.harness.junit.RequiresContainers;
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

/** Tests the images, user-defined containers and files from which container nodes are created. */
@RequiresContainers
@Tag("engine")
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
    }
  }

  /** Builds an image that, like Toxiproxy's, serves the API on 0.0.0.0:8474 by default. */
  private void makeToxiproxyImage(String image) throws IOException {
    var engine = ContainerEngine.find();
    var server = JavaImage.holding(ToxiproxyMain.class, Gson.class).build(engine);
    var context = Files.createDirectory(folder.resolve("image"));
    Files.writeString(
        context.resolve("Dockerfile"),
        "FROM %s\nCMD [\"%s\", \"-host\", \"0.0.0.0\"]\n"
            .formatted(server, ToxiproxyMain.class.getName()));
    new Images(engine).build(image, "test", context);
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
  void an_image_can_stand_on_another_one_that_has_a_runtime() throws Exception {
    var runtime = TestNodes.IMAGE.build();
    var image = TestNodes.IMAGE.onBase(runtime);
    assertThat(image.build()).isNotEqualTo(runtime).isEqualTo(image.build());
    var backend = ContainerBackend.of(2, image).command(TestNodeCommand::withClass);
    try (var cluster = backend.open(site)) {
      TestNodes.judge(cluster);
    }
  }

  @Test
  void an_image_that_is_nowhere_is_refused_with_a_cure() {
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
      var docker = ContainerEngine.find().client();
      var id = docker.listContainersCmd().withLabelFilter(owned).exec().get(0).getId();
      try (var file = docker.copyArchiveFromContainerCmd(id, "/etc/my.conf").exec()) {
        assertThat(new String(file.readAllBytes(), StandardCharsets.UTF_8)).contains("I am n1");
      }
    }
  }
}
