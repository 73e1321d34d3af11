package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@EnabledOnOs(OS.LINUX)
class LeftoversTest {
  @TempDir private Path folder;

  /** A node that creates temporary files, prints their paths, and also maps an existing file. */
  public static final class LeakyNode {
    private static final List<MappedByteBuffer> MAPPED = new ArrayList<>();

    private LeakyNode() {}

    public static void main(String[] args) throws IOException {
      Path own = Files.createTempFile(Path.of("/dev/shm"), "ordeal-test", "");
      map(own);
      map(Path.of(args[1]));
      String user = System.getProperty("user.name");
      System.out.println("file " + own);
      System.out.println("file " + Files.createTempFile("litter", ""));
      System.out.println("file " + Files.createTempFile(Path.of(System.getenv("TMPDIR")), "c", ""));
      System.out.println("file /tmp/hsperfdata_" + user + "/" + ProcessHandle.current().pid());
      System.out.println("mapped " + MAPPED.size() + " files");
      int port = Integer.parseInt(args[0]);
      try (var server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
        while (server.isBound()) {
          server.accept().close();
        }
      }
    }

    private static void map(Path file) throws IOException {
      try (var open = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        MAPPED.add(open.map(FileChannel.MapMode.READ_WRITE, 0, 64));
      }
    }
  }

  @Test
  void resources_that_killed_nodes_created_are_removed_but_not_those_they_only_used()
      throws Exception {
    Path logs = Files.createDirectory(folder.resolve("logs"));
    var site = new Site(1, logs, Files.createDirectory(folder.resolve("data")));
    Path foreign = Files.createTempFile(Path.of("/dev/shm"), "ordeal-test", "");
    var command =
        JavaCommand.of(LeakyNode.class)
            .archived(false)
            .flags("-XX:+UsePerfData")
            .arguments("${port}", foreign.toString());
    try {
      List<Path> created;
      try (var cluster = ProcessBackend.of(1, command).open(site)) {
        var processes = cluster.capability(Processes.class).orElseThrow();
        processes.kill(cluster.nodes().get(0));
        processes.start(cluster.nodes().get(0));
        created =
            Files.readAllLines(logs.resolve("n1.log")).stream()
                .filter(line -> line.startsWith("file "))
                .map(line -> Path.of(line.substring("file ".length())))
                .toList();
        assertThat(created).hasSize(8);
        assertThat(created.subList(4, 8)).allMatch(Files::exists);
      }
      assertThat(created).noneMatch(Files::exists);
      assertThat(foreign).exists();
    } finally {
      Files.deleteIfExists(foreign);
    }
  }
}
