package dev.ordeal.harness.cluster.processes.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Processes.Ending;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests stopping, pausing and resuming a node's child process. */
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
class NodeProcessTest {
  @TempDir private Path folder;
  private NodeProcess process;

  @BeforeEach
  void makes() {
    process = new NodeProcess(folder.resolve("n1.log"));
  }

  @AfterEach
  void ends() {
    process.kill();
  }

  @Test
  void a_process_gets_time_for_a_graceful_shutdown() throws Exception {
    run("trap 'echo tidy > tidied; exit 0' TERM; echo ready; while :; do sleep 0.05; done");
    assertThat(process.stop("n1", Duration.ofSeconds(60), Optional.empty()))
        .isEqualTo(Ending.BY_ITSELF);
    assertThat(process.alive()).isFalse();
    assertThat(folder.resolve("tidied")).exists();
  }

  @Test
  void a_process_that_ignores_the_stop_signal_is_killed_and_reported() throws Exception {
    run("trap '' TERM; echo ready; while :; do sleep 0.05; done");
    assertThat(process.stop("n1", Duration.ofMillis(300), Optional.empty()))
        .isEqualTo(Ending.KILLED);
    assertThat(process.alive()).isFalse();
  }

  @Test
  void an_exited_process_needs_no_stop_signal() throws Exception {
    run("echo ready");
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !process.alive());
    assertThat(process.stop("n1", Duration.ofMillis(1), Optional.empty()))
        .isEqualTo(Ending.BY_ITSELF);
  }

  @Test
  void a_pause_includes_short_lived_children() throws Exception {
    run("echo ready; while :; do /bin/true & /bin/true & wait; done");
    for (int time = 0; time < 20; time++) {
      process.pause("n1");
      assertThat(process.pids()).isNotEmpty().allMatch(PosixSignals::stopped);
      process.resume("n1");
      assertThat(process.paused()).isFalse();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void faults_reach_a_detached_process_only_if_it_works_in_the_folder() throws Exception {
    run(
        "(sleep 600 & echo $! > own); (cd /; sleep 600 & echo $!) > shared; echo ready; exec sleep"
            + " 600");
    ProcessHandle own = named("own");
    ProcessHandle shared = named("shared");
    try {
      process.pause("n1");
      assertThat(PosixSignals.stopped(own.pid())).isTrue();
      assertThat(process.pids()).contains(own.pid()).doesNotContain(shared.pid());
      assertThat(process.sampledPids()).containsExactlyElementsOf(process.pids());

      process.kill();
      Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> own.info().command().isEmpty());
      assertThat(shared.isAlive()).isTrue();
    } finally {
      shared.destroyForcibly();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void samples_inspect_each_process_once_and_follow_new_children() throws Exception {
    var inspected = new ArrayList<ProcessHandle>();
    var family = new KnownFamily(ProcessHandle.current().pid(), one -> !inspected.add(one));
    var before = family.pids();
    run("sleep 600 & echo $! > child; echo ready; wait");

    assertThat(before).doesNotContain(named("child").pid());
    assertThat(family.pids()).contains(named("child").pid());
    assertThat(inspected).isNotEmpty().doesNotHaveDuplicates();
  }

  private ProcessHandle named(String file) throws Exception {
    return ProcessHandle.of(Long.parseLong(Files.readString(folder.resolve(file)).strip()))
        .orElseThrow();
  }

  private void run(String script) throws Exception {
    var place =
        new NodePlace(
            "n1",
            new HostPort("127.0.0.1", 1),
            new TreeMap<>(),
            folder.toString(),
            new TreeMap<>(),
            List.of(),
            List.of(),
            Optional.empty());
    process.spawn(place, List.of("/bin/sh", "-c", script), Map.of());
    var log = folder.resolve("n1.log");
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Files.readString(log).contains("ready"));
  }
}
