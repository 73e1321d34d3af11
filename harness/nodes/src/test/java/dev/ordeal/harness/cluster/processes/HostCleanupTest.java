package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.processes.internal.PosixSignals;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.testing.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a run leaves nothing on its hosts, however it ends. */
@Tag("ci")
@EnabledIf(value = TestHosts.ARE_UP, disabledReason = TestHosts.MISSING)
class HostCleanupTest {
  private static final List<String> HOSTS = List.of(TestHosts.H1, TestHosts.H2, TestHosts.H3);

  @TempDir Path folder;
  private @Nullable Process jvm;

  @AfterEach
  void endJvm() {
    if (jvm != null) {
      jvm.destroyForcibly();
    }
  }

  /** Starts another JVM, and returns the tokens of its run when that is in a partition. */
  private List<String> partitionedRun() throws IOException {
    var command = JavaCommand.of(EchoNodes.class);
    jvm =
        new HelperJvm(EchoNodes.class, command.classPath(), List.of())
            .process(List.of(), List.of(folder.toString()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    var tokens =
        jvm.inputReader()
            .lines()
            .filter(line -> line.startsWith("token "))
            .limit(HOSTS.size())
            .map(line -> line.substring("token ".length()))
            .toList();
    for (int i = 0; i < HOSTS.size(); i++) {
      assertThat(String.join("\n", TestHosts.remains(HOSTS.get(i), tokens.get(i))))
          .containsPattern("table inet ordeal_|cut0 .* DROP")
          .contains("ORDEAL_PROCESS", "/library", "ordeal-ports-", "drwx");
    }
    return tokens;
  }

  private static List<String> remains(List<String> tokens) {
    return IntStream.range(0, HOSTS.size())
        .boxed()
        .flatMap(i -> TestHosts.remains(HOSTS.get(i), tokens.get(i)).stream())
        .toList();
  }

  /** Each look takes several connections, which paces the loop. */
  private static void awaitClean(List<String> tokens) {
    long deadline = System.nanoTime() + Duration.ofMinutes(3).toNanos();
    for (var left = remains(tokens); !left.isEmpty(); left = remains(tokens)) {
      assertThat(deadline - System.nanoTime()).as("time to remove %s", left).isPositive();
    }
  }

  @Test
  void nothing_remains_when_the_cluster_is_closed() throws IOException {
    List<String> tokens;
    try (var cluster = EchoNodes.open(EchoNodes.of(3), folder)) {
      EchoNodes.isolateFirst(cluster);
      tokens = cluster.nodes().stream().map(EchoNodes::token).toList();
    }

    assertThat(remains(tokens)).isEmpty();
  }

  @Test
  void nothing_remains_after_kill_9_in_a_partition() throws IOException {
    var tokens = partitionedRun();
    var children = Objects.requireNonNull(jvm).descendants().toList();

    jvm.destroyForcibly();

    awaitClean(tokens);
    assertThat(children)
        .isNotEmpty()
        .allSatisfy(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofMinutes(3)));
  }

  /** The connections stay open, as they seem to when the network between has failed. */
  @Test
  void nothing_remains_when_the_heartbeats_stop() throws IOException {
    var tokens = partitionedRun();

    PosixSignals.send("STOP", List.of(Objects.requireNonNull(jvm).pid()));

    awaitClean(tokens);
  }

  /** The login cannot kill a process that it has started with sudo. */
  @Test
  void the_rules_stay_as_long_as_a_process_does() throws IOException {
    var backend = EchoNodes.of(1).on(SshHosts.of(TestHosts.H3).config(TestHosts.CONFIG));
    var cluster = EchoNodes.open(backend, folder);
    String token = EchoNodes.token(cluster.nodes().getFirst());
    String input = "/var/tmp/input-" + token;
    TestHosts.run(
        TestHosts.H3,
        """
        source /var/tmp/ordeal-%s/library; mark $token/; mkfifo %s
        sudo -n /usr/sbin/nft -f - <%2$s &>/dev/null &
        ulimit -S -x unlimited; sleep 600 >%2$s 2>&1 </dev/null & echo $! >%2$s.pid
        """
            .formatted(token, input));
    try {
      assertThatThrownBy(cluster::close).hasMessageContainingAll("processes", "firewall rules");
      assertThat(TestHosts.remains(TestHosts.H3, token))
          .contains("table inet ordeal_" + token + " {");
    } finally {
      TestHosts.run(
          TestHosts.H3,
          "kill $(<%s.pid); rm %1$s*; sudo -n /usr/sbin/nft delete table inet ordeal_%2$s"
              .formatted(input, token));
    }
  }

  @Test
  void the_next_run_removes_one_whose_guardian_has_died() throws IOException {
    var tokens = partitionedRun();
    for (int i = 0; i < HOSTS.size(); i++) {
      String file = "/var/tmp/ordeal-" + tokens.get(i) + "/guardian";
      TestHosts.run(HOSTS.get(i), "read -r pid _ <" + file + "; kill -9 $pid");
    }

    EchoNodes.open(EchoNodes.of(3), folder).close();

    awaitClean(tokens);
  }
}
