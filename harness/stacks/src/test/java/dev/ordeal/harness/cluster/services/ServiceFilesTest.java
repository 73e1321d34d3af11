package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.internal.capabilities.Versions;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.internal.disks.Fuse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ServiceFilesTest {
  @Test
  void a_process_keeps_its_changes_until_its_data_is_erased(@TempDir Path folder)
      throws IOException {
    assertChangesAreKept(Callers.process("app"), "db/rows", "app.conf", folder);
  }

  @Test
  void a_process_backend_resets_only_its_computed_files(@TempDir Path folder) throws IOException {
    var program = JavaCommand.of(Caller.class).arguments("${name}", "${host}", "${port}");
    var backend =
        ProcessBackend.of(1, program)
            .file("conf", "replaced")
            .files(place -> Map.of("conf", "one", "rows", "replaced"))
            .file("rows", "seed");
    try (var cluster = Callers.open(backend, folder)) {
      assertThat(Callers.request(cluster, "n1", "read rows")).isEqualTo("seed");
      Callers.request(cluster, "n1", "write rows");
      Callers.request(cluster, "n1", "write conf");

      Callers.restart(cluster, "n1");

      assertThat(Callers.request(cluster, "n1", "read rows")).isEqualTo("n1");
      assertThat(Callers.request(cluster, "n1", "read conf")).isEqualTo("one");
    }
  }

  @Test
  void given_files_survive_a_power_loss(@TempDir Path folder) throws IOException {
    Fuse.required();
    var app = Callers.process("app").withDisks().initialFile("db/rows", "seed").file("conf", "one");
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      cluster.capability(Disks.class).orElseThrow().losePower(Callers.node(cluster, "app"));
      Callers.restart(cluster, "app");
      assertThat(read(cluster, "db/rows")).isEqualTo("seed");
      assertThat(read(cluster, "conf")).isEqualTo("one");
    }
  }

  /** Takes the paths at which the service {@code app} sees its two files. */
  static void assertChangesAreKept(Service program, String rows, String settings, Path folder)
      throws IOException {
    var app =
        program
            .initialFile("db/rows", "seed of ${name}")
            .file(settings, "one")
            .version("v2", program.file(settings, "two"));
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      assertThat(read(cluster, rows)).isEqualTo("seed of app");
      Callers.request(cluster, "app", "write " + rows);
      Callers.request(cluster, "app", "write " + settings);

      Callers.restart(cluster, "app");
      assertThat(read(cluster, rows)).isEqualTo("app");
      assertThat(read(cluster, settings)).isEqualTo("app");

      whileDown(cluster, node -> cluster.capability(Versions.class).orElseThrow().use(node, "v2"));
      assertThat(read(cluster, rows)).isEqualTo("app");
      assertThat(read(cluster, settings)).isEqualTo("two");

      whileDown(cluster, cluster.capability(Storage.class).orElseThrow()::erase);
      assertThat(read(cluster, rows)).isEqualTo("seed of app");
      assertThat(read(cluster, settings)).isEqualTo("two");
    }
  }

  static String read(Cluster cluster, String file) {
    return Callers.request(cluster, "app", "read " + file);
  }

  private static void whileDown(Cluster cluster, Consumer<Node> action) {
    var processes = cluster.capability(Processes.class).orElseThrow();
    var node = Callers.node(cluster, "app");
    processes.kill(node);
    action.accept(node);
    processes.start(node);
  }
}
