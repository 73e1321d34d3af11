package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.internal.capabilities.DiskWrites;
import dev.ordeal.harness.cluster.internal.capabilities.Versions;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.disks.Fuse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** Tests that the data in the volumes of an image meets disk faults, and survives a deployment. */
@NeedsEngine
@Tag("ci")
class VolumesIT {
  @TempDir private Path folder;

  /** Builds an image that runs as a user who owns the volume, which holds the file {@code seed}. */
  private String image(String volume, String more) throws IOException {
    var context = Files.createTempDirectory(folder, "image");
    Files.writeString(Files.createDirectory(context.resolve("volume")).resolve("seed"), "image");
    Files.writeString(
        context.resolve("Dockerfile"),
        """
        FROM %s
        COPY --chown=999:999 volume %s
        VOLUME %2$s
        USER 999
        %s
        """
            .formatted(Callers.IMAGE.build(), volume, more));
    String name = "ordeal/test-of-volumes:" + Integer.toHexString((volume + more).hashCode());
    new Images(Engine.find()).build(name, "test", context);
    return name;
  }

  private Service server(String volume) throws IOException {
    return Service.container("app", image(volume, ""))
        .arguments(Caller.class.getName(), "${name}", "${host}", "${port}")
        .port(8080);
  }

  private static void whileDown(Cluster cluster, Consumer<Node> action) {
    var processes = cluster.capability(Processes.class).orElseThrow();
    var node = Callers.node(cluster, "app");
    processes.kill(node);
    action.accept(node);
    processes.start(node);
  }

  private static String read(Cluster cluster, String file) {
    return ServiceFilesTest.read(cluster, file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/data/db", "/var/lib/db"})
  void a_volume_loses_its_unsynced_writes(String volume) throws IOException {
    Fuse.required();
    var app = server(volume).withDisks().file(volume + "/conf", "given").initialFile("first", "1");
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      var writes = cluster.capability(DiskWrites.class).orElseThrow();
      assertThat(writes.hasWritten(Callers.node(cluster, "app"))).isFalse();
      Callers.request(cluster, "app", "write " + volume + "/rows");
      assertThat(read(cluster, volume + "/rows")).isEqualTo("app");
      assertThat(writes.hasWritten(Callers.node(cluster, "app"))).isTrue();

      whileDown(cluster, cluster.capability(Disks.class).orElseThrow()::losePower);
      assertThat(read(cluster, volume + "/rows")).isNotEqualTo("app");
      assertThat(read(cluster, volume + "/seed")).isEqualTo("image");
      assertThat(read(cluster, volume + "/conf")).isEqualTo("given");
      assertThat(read(cluster, "/data/first")).isEqualTo("1");

      Callers.request(cluster, "app", "write " + volume + "/seed");
      assertThat(read(cluster, volume + "/seed")).isEqualTo("app");
      whileDown(cluster, cluster.capability(Storage.class).orElseThrow()::erase);
      assertThat(read(cluster, volume + "/seed")).isEqualTo("image");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_deployment_keeps_the_volumes(boolean hasDisks) throws IOException {
    var program = server("/var/lib/db");
    var app =
        program
            .file("/var/lib/db/conf", "one")
            .version("v2", program.file("/var/lib/db/conf", "two"));
    if (hasDisks) {
      Fuse.required();
    }
    try (var cluster = Callers.open(Stack.of(hasDisks ? app.withDisks() : app), folder)) {
      Callers.request(cluster, "app", "write /var/lib/db/rows");

      whileDown(cluster, node -> cluster.capability(Versions.class).orElseThrow().use(node, "v2"));

      assertThat(read(cluster, "/var/lib/db/rows")).isEqualTo("app");
      assertThat(read(cluster, "/var/lib/db/conf")).isEqualTo("two");
      assertThat(Callers.request(cluster, "app", "write /var/lib/db/rows")).endsWith("/rows");
      assertThat(Callers.request(cluster, "app", "write /var/lib/db/more")).endsWith("/more");
    }
  }

  /** Has the name and the default command of the class in Testcontainers' module. */
  private static final class PostgreSQLContainer extends GenericContainer<PostgreSQLContainer> {
    PostgreSQLContainer(String image) {
      super(image);
      addExposedPort(8080);
      waitingFor(Wait.forLogMessage("listening\\s*", 1));
      setCommand("postgres", "-c", "fsync=off");
    }
  }

  /** Stands in for PostgreSQL, and reports its command as its name. */
  public static final class Server {
    private Server() {}

    public static void main(String[] args) throws IOException {
      Caller.main(new String[] {String.join(" ", args), "0.0.0.0", "8080"});
    }
  }

  @Test
  void postgresql_syncs_on_disks_unless_the_user_turns_that_off() throws IOException {
    Fuse.required();
    String image =
        image(
            "/var/lib/postgresql",
            "ENTRYPOINT [\"java\", \"-cp\", \"/app/*\", \"%s\"]".formatted(Server.class.getName()));
    var db = Service.container("db", () -> new PostgreSQLContainer(image)).withDisks();
    var unsafe =
        Service.container("unsafe", () -> new PostgreSQLContainer(image))
            .arguments("postgres", "-c", "fsync=off")
            .withDisks();

    try (var cluster = Callers.open(Stack.of(db, unsafe), folder)) {
      assertThat(Callers.request(cluster, "db", "name")).isEqualTo("postgres");
      assertThat(Callers.request(cluster, "unsafe", "name")).isEqualTo("postgres -c fsync=off");
    }
  }

  @Test
  void a_running_container_rejects_the_options_of_a_start() {
    try (var container = new GenericContainer<>(Callers.IMAGE.build())) {
      container.withCommand(Caller.class.getName(), "db", "0.0.0.0", "5432");
      container.withExposedPorts(5432).waitingFor(Wait.forLogMessage("listening\\s*", 1)).start();
      var db = Service.container("db", container);

      for (var ignored : List.of(db.environment("A", "b"), db.data("/db"), db.version("v2", db))) {
        assertThatThrownBy(() -> Callers.open(Stack.of(ignored), folder).close())
            .isInstanceOf(SetupFailure.class)
            .hasMessageContaining("only for a service that Ordeal starts");
      }
    }
  }
}
