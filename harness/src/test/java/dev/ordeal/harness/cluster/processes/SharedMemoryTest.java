package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SharedMemoryTest {
  private static final Path SEGMENTS = Path.of("/proc/sysvipc/shm");
  private static final Path PERL = Path.of("/usr/bin/perl");

  /** Creates a private segment, writes its id to a file, and listens. */
  private static final String NODE =
      """
      use IO::Socket::INET;
      open(my $ids, '>>', $ARGV[1]); print $ids shmget(0, 4096, 0600) + 0, "\\n"; close($ids);
      my $server = IO::Socket::INET->new(LocalAddr => $ARGV[0], Listen => 64, ReuseAddr => 1);
      close($client) while $client = $server->accept;
      """;

  @TempDir private Path folder;

  private static List<String> segments() throws IOException {
    return Files.readAllLines(SEGMENTS).stream()
        .map(row -> row.strip().split(" +", -1)[1])
        .toList();
  }

  @Test
  void the_segments_of_killed_nodes_are_removed_when_the_cluster_closes() throws IOException {
    assumeTrue(Files.exists(SEGMENTS) && Files.isExecutable(PERL), "needs Linux and Perl");
    Path ids = folder.resolve("ids");
    var backend =
        ProcessBackend.of(
            1, place -> List.of(PERL + "", "-e", NODE, place.listen() + "", ids + ""));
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
