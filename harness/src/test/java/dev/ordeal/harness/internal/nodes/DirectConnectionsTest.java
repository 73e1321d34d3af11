package dev.ordeal.harness.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectConnectionsTest {
  private static final Map<String, List<Long>> PIDS = Map.of("n1", List.of(7L));

  @Test
  void the_result_is_incomplete_without_proc() {
    assertThat(DirectConnections.between(Proc.ABSENT, PIDS).isComplete()).isFalse();
  }

  @Test
  void an_unreadable_process_makes_the_result_incomplete_unless_it_has_ended(@TempDir Path root)
      throws IOException {
    Files.createFile(Files.createDirectory(root.resolve("self")).resolve("status"));
    var command = Files.createFile(Files.createDirectory(root.resolve("7")).resolve("cmdline"));
    assertThat(DirectConnections.between(new Proc(root), PIDS).isComplete()).isTrue();

    Files.writeString(command, "server");
    assertThat(DirectConnections.between(new Proc(root), PIDS).isComplete()).isFalse();
  }

  @Test
  void equal_loopback_connections_in_two_namespaces_are_no_link() {
    var table =
        Optional.of(
            List.of(
                "0: 00000000:1B58 00000000:0000 0A 0:0 0:0 0 0 0 1",
                "1: 0100007F:9C40 0100007F:1B58 01 0:0 0:0 0 0 0 2",
                "2: 0100007F:1B58 0100007F:9C40 01 0:0 0:0 0 0 0 3"));
    assertThat(DirectConnections.inNamespaces(Map.of("n1", table, "n2", table)).links()).isEmpty();
  }
}
