package dev.ordeal.nemesis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a power loss counts only if the nodes write through their disks. */
@Tag("ci")
class UnusedDisksTest {
  private static final String BYPASSED = "disks-bypassed:power-loss";

  @TempDir private Path folder;

  /** Counts in a file that it never syncs, and leaves other traces in its data folder. */
  public static final class Unsynced {
    private Unsynced() {}

    public static void main(String[] args) throws IOException {
      Files.createDirectories(Path.of("empty"));
      Files.writeString(Path.of("lock"), "running");
      try (var log = new FileOutputStream(args[1], true);
          var server =
              new ServerSocket(Integer.parseInt(args[0]), 50, InetAddress.getLoopbackAddress())) {
        while (true) {
          try (var client = server.accept()) {
            if (client.getInputStream().read() == '+') {
              log.write('+');
              client
                  .getOutputStream()
                  .write(Long.toString(log.getChannel().size()).getBytes(UTF_8));
            }
          } catch (IOException gone) {
            // The client sees the connection end.
          }
        }
      }
    }
  }

  @BeforeAll
  static void require() {
    assumeTrue(
        Files.isWritable(Path.of("/dev/fuse")) && "root".equals(System.getProperty("user.name")),
        "needs FUSE and root");
  }

  private Run run(String file) {
    var server =
        Service.java("db", Unsynced.class)
            .arguments("${port}", file)
            .file("db.conf", "given")
            .probe(Question.none())
            .withDisks();
    Plan twice = Plan.parse("power-loss all, once for 200 ms after 500 ms");
    return CountingTrials.of(folder, Counting.Mode.CORRECT, twice.then(twice))
        .on(Stack.of(server))
        .time(ofSeconds(4))
        .run();
  }

  private static List<String> findings(Run run) {
    return run.verdict().evidence().causes().stream().map(Gap::code).toList();
  }

  @Test
  void folders_given_files_and_the_files_of_a_start_are_no_evidence() {
    assertThat(findings(run(folder.resolve("elsewhere").toString()))).contains(BYPASSED);
  }

  @Test
  void a_write_under_load_is_evidence() {
    assertThat(findings(run("log").assertAnomaly("duplicate-id"))).doesNotContain(BYPASSED);
  }
}
