package dev.ordeal.harness.cluster.processes.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataInitializerTest {
  @TempDir private Path folder;

  /** Creates a new folder with a file, and ends with the given exit code. */
  static final class Program {
    public static void main(String[] arguments) throws IOException {
      Files.writeString(Files.createDirectory(Path.of("db")).resolve("code"), arguments[0]);
      System.out.println("last words");
      Runtime.getRuntime().halt(Integer.parseInt(arguments[0]));
    }
  }

  private void create(int code) {
    create(code, folder, "n1", false);
  }

  private static void create(int code, Path folder, String node, boolean mayCopy) {
    var place =
        new NodePlace(
            node,
            new HostPort("127.0.0.1", 1),
            new TreeMap<>(),
            folder.toString(),
            new TreeMap<>(),
            List.of(),
            List.of(),
            Optional.empty());
    var command = HelperJvm.alone(Program.class).process(List.of(), List.of("" + code)).command();
    new DataInitializer(place, Map.of(), folder.resolve("log"), mayCopy, !mayCopy)
        .create("db", command);
  }

  @Test
  void incomplete_data_is_created_again_and_complete_data_stays() {
    assertThatThrownBy(() -> create(9))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContainingAll("exit code 9", "last words");
    create(0);
    create(9);

    assertThat(folder.resolve("db/code")).hasContent("0");
  }

  @Test
  void a_later_cluster_gets_a_copy_of_the_fresh_data_of_the_same_node(
      @TempDir Path later, @TempDir Path other) throws IOException {
    create(0, folder, "n1", true);
    Files.writeString(folder.resolve("db/code"), "changed");
    create(0, later, "n1", true);
    create(0, other, "n" + UUID.randomUUID(), true);
    assertThat(later.resolve("db/code")).hasContent("0");
    assertThat(later.resolve("log")).doesNotExist();
    assertThat(other.resolve("log")).content().contains("last words");
  }
}
