package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("ci")
class SharedMemoryTest {
  private static final Path SEGMENTS = Proc.LOCAL.path("sysvipc/shm");

  /** Creates a private segment, writes its id to a file, and listens. */
  static final class Node {
    @SuppressWarnings("restricted")
    public static void main(String[] arguments) throws Throwable {
      var linker = Linker.nativeLinker();
      var signature =
          FunctionDescriptor.of(
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT);
      var shmget = linker.downcallHandle(linker.defaultLookup().findOrThrow("shmget"), signature);
      int id = (int) shmget.invokeExact(0, 4096L, 0600);
      Files.write(Path.of(arguments[1]), List.of("" + id), StandardOpenOption.APPEND);
      try (var server =
          new ServerSocket(Integer.parseInt(arguments[0]), 64, InetAddress.getLoopbackAddress())) {
        while (true) {
          server.accept().close();
        }
      }
    }
  }

  @TempDir private Path folder;

  private static List<String> segments() throws IOException {
    return Files.readAllLines(SEGMENTS).stream()
        .map(row -> row.strip().split(" +", -1)[1])
        .toList();
  }

  @Test
  void the_segments_of_killed_nodes_are_removed_when_the_cluster_closes() throws IOException {
    assumeTrue(Files.exists(SEGMENTS), "needs Linux");
    Path ids = Files.createFile(folder.resolve("ids"));
    var backend =
        ProcessBackend.of(
            1, JavaCommand.of(Node.class).archived(false).arguments("${port}", ids.toString()));
    var site = new Site(1, folder, Files.createDirectory(folder.resolve("data")));
    try (var cluster = backend.open(site)) {
      var processes = cluster.capability(Processes.class).orElseThrow();
      processes.kill(cluster.nodes().get(0));
      processes.start(cluster.nodes().get(0));
      assertThat(Files.readAllLines(ids)).hasSize(2).isSubsetOf(segments());
    }
    assertThat(segments()).doesNotContainAnyElementsOf(Files.readAllLines(ids));
  }
}
