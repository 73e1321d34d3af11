package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.reaper.ProcessIdentity;
import dev.ordeal.harness.internal.reaper.ProcessTree;
import dev.ordeal.testing.Imitation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that PostgreSQL leaves no process and no System V segment, however it ends. */
@Tag("ci")
@Timeout(600)
class PostgresLeftoversIT {
  private static final Duration AMPLE = Duration.ofMinutes(3);

  @TempDir private Path folder;

  /** Keeps a server running until its input ends. */
  static final class Owner {
    public static void main(String[] arguments) throws IOException {
      var cluster = open(Path.of(arguments[0]));
      try (cluster) {
        Files.createFile(Path.of(arguments[0], "ready"));
        System.in.readAllBytes();
      }
    }
  }

  private static Cluster open(Path folder) throws IOException {
    var db =
        Service.postgres("db")
            .arguments("-c", "log_line_prefix=a \"b\" & %% %p ")
            .startTimeout(AMPLE);
    return Stack.of(db).open(new Site(1, folder, Files.createDirectories(folder.resolve("data"))));
  }

  private List<String> lockFile() throws IOException {
    return Files.readAllLines(folder.resolve("data/db/pg/postmaster.pid"));
  }

  /** Returns a check that the present server is gone, with its children and its segment. */
  private ThrowingRunnable isGone() throws IOException {
    var lock = lockFile();
    var server = ProcessHandle.of(Math.abs(Long.parseLong(lock.get(0)))).orElseThrow();
    var tree = ProcessTree.of(server).members().stream().map(ProcessIdentity::of).toList();
    var segment =
        Platform.current().isPosix()
            ? Optional.of(lock.get(6).strip().split(" +", -1)[1])
            : Optional.<String>empty();
    return () -> {
      assertThat(tree).noneMatch(ProcessIdentity::isAlive);
      if (segment.isPresent()) {
        assertThat(Command.run(AMPLE, List.of("ipcs", "-m")).output())
            .doesNotContainPattern("(?m)^\\S+ +" + segment.get() + " ");
      }
    };
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void kills_and_restarts_leave_nothing(boolean endsKilled) throws IOException {
    var checks = new ArrayList<ThrowingRunnable>();
    try (var cluster = open(folder)) {
      var processes = cluster.capability(Processes.class).orElseThrow();
      var db = cluster.nodes().get(0);
      checks.add(isGone());
      processes.kill(db);
      processes.start(db);
      checks.add(isGone());
      if (endsKilled) {
        processes.kill(db);
      }
    }
    checks.forEach(await().atMost(AMPLE)::untilAsserted);
    assertThat(folder.resolve("db.log")).content().contains("a \"b\" & % ", "automatic recovery");
  }

  @Test
  void nothing_is_left_on_macos() throws IOException, InterruptedException {
    Imitation.MACOS.assertPass(
        folder, PostgresLeftoversIT.class, "kills_and_restarts_leave_nothing(boolean)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ready", "data/db/pg/global/pg_control"})
  void a_killed_test_leaves_nothing_even_during_initdb(String awaited) throws IOException {
    var jvm = new HelperJvm(Owner.class, System.getProperty("java.class.path"), List.of());
    var owner =
        jvm.process(List.of(), List.of(folder.toString()))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("owner.log").toFile())
            .start();
    try {
      await().atMost(AMPLE).until(() -> Files.exists(folder.resolve(awaited)));
      // The short-lived servers of initdb come and go.
      var check = await().atMost(AMPLE).ignoreExceptions().until(this::isGone, any -> true);
      var all = owner.descendants().map(ProcessIdentity::of).toList();
      owner.toHandle().destroyForcibly();

      await().atMost(AMPLE).untilAsserted(check);
      await().atMost(AMPLE).until(() -> all.stream().noneMatch(ProcessIdentity::isAlive));
    } finally {
      owner.destroyForcibly();
    }
  }
}
