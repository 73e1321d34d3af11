package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Progress;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the verdict on nodes that crash without being killed by the nemesis. */
@Timeout(180)
@Tag("ci")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
class CrashTest {
  private static final String WORK = "work";
  private static final String FINISH = "finish";

  @TempDir private Path folder;

  private Trial trial(Client client) {
    return connected(node -> client);
  }

  private Trial connected(Client.Connector connector) {
    var workload =
        new Workload(
            "crashing",
            connector,
            invoke(WORK).repeat().stagger(ofMillis(10)),
            eachProcess(invoke(FINISH).untilOk()),
            "progress",
            new Progress(FINISH, "a response"));
    return Trial.named("crash")
        .faults(Plan.calm())
        .store(RunStore.at(folder.resolve("store")))
        .quiet()
        .seed(7)
        .workload(workload.ignoring(WORK))
        .concurrency(1)
        .time(ofSeconds(1))
        .recovery(ofSeconds(30));
  }

  /**
   * Runs a trial of one process, which crashes at the first operation of each of these functions.
   */
  private Run processes(String onRestart, String... crashing) {
    var due = new ArrayList<>(List.of(crashing));
    Client client =
        op -> {
          if (due.remove(op.f())) {
            crash();
          }
          return op.ok();
        };
    var backend = ProcessBackend.of(1, place -> command(onRestart, place));
    return trial(client).on(backend.startTimeout(ofSeconds(onRestart.isEmpty() ? 60 : 8))).run();
  }

  private List<String> command(String onRestart, NodePlace place) {
    String script = "if [ -e \"$0\" ]; then :; %s fi; echo $$ > \"$0\"; \"$@\"; echo FATAL; exit 3";
    var command =
        new ArrayList<>(List.of("/bin/sh", "-c", script.formatted(onRestart), pidFile() + ""));
    var node = JavaCommand.of(EchoNode.class).archived(false).arguments("${address}", "${data}");
    command.addAll(node.apply(place));
    return command;
  }

  private Path pidFile() {
    return folder.resolve("pid");
  }

  private void crash() throws IOException {
    var shell = ProcessHandle.of(Long.parseLong(Files.readString(pidFile()).strip())).orElseThrow();
    var ended = shell.onExit();
    shell.children().forEach(ProcessHandle::destroyForcibly);
    ended.join();
  }

  private static Verdict rechecked(Run run) {
    var stored = StoredRun.open(run.directory()).history();
    return EvidenceOf.complete(Verdict.valid(), stored, Map.of(), Expectations.standard());
  }

  private static void assertSurvivedCrash(Run run) throws IOException {
    run.assertValid();
    assertThat(run.verdict().evidence().notes().get(0))
        .matches(
            "n1 crashed by itself at [0-9.]+s: it ended with exit code 3; its log ends: FATAL");
    assertThat(run.text()).doesNotContain("problem:");
    assertThat(Files.readString(run.directory().resolve("n1.log"))).contains("start 2 of n1");
    assertThatThrownBy(run::assertNoCrashes)
        .isInstanceOf(ViolationError.class)
        .hasMessageStartingWith("expected no crashes, but n1 crashed by itself");
  }

  private static String failedRestart(Run run) {
    assertThat(run.verdict().anomalies())
        .as(run.text())
        .extracting(Anomaly::name)
        .containsExactly("failed-restart");
    assertThat(rechecked(run).anomalies()).isEqualTo(run.verdict().anomalies());
    return run.verdict().anomalies().get(0).because();
  }

  @Test
  void the_final_heal_starts_a_node_that_crashed() throws IOException {
    assertSurvivedCrash(processes("", WORK));
  }

  @Test
  void a_first_crash_in_the_final_phase_is_followed_by_a_start() throws IOException {
    Run run = processes("", FINISH);
    assertThat(run.verdict().evidence().causes())
        .extracting(Gap::code)
        .containsExactly("node-not-recovered:n1");
    assertThat(Files.readString(run.directory().resolve("n1.log"))).contains("start 2 of n1");
  }

  @Test
  void a_node_that_dies_again_in_the_final_phase_failed_its_restart() {
    Run run = processes("", WORK, FINISH);
    assertThat(failedRestart(run)).contains("after it crashed at", "in the final phase");
    assertThat(run.text()).contains("n1 crashed by itself 2 times");
  }

  /** A port error in the node's own log must not be mistaken for a harness failure. */
  @Test
  void a_node_that_cannot_start_after_its_crash_failed_its_restart() {
    String words = "backup: Address already in use";
    assertThat(failedRestart(processes("echo " + words + "; exit 1;", WORK))).endsWith(words);
  }

  /** Runs a trial of one simulated node that, if {@code crashes}, throws 500 ms after it starts. */
  private Run simulated(boolean crashes, Plan plan) {
    var isDue = new AtomicBoolean(crashes);
    var node =
        new SimulatedNode() {
          @Override
          public void start(SimulatedHost host) {
            if (isDue.getAndSet(false)) {
              host.after(
                  ofMillis(500),
                  () -> {
                    throw new IllegalStateException("out of space");
                  });
            }
          }

          @Override
          public void receive(String src, Map<String, @Nullable Object> body) {}
        };
    return trial(op -> op.ok()).on(SimulatedBackend.of(1, name -> node)).faults(plan).run();
  }

  @Test
  void a_simulated_crash_is_counted_with_its_time_and_a_kill_is_not() {
    var kill = Fault.kill(Targets.all()).once(ofMillis(100)).after(ofMillis(700));
    simulated(false, kill).assertNoCrashes();
    assertThatThrownBy(simulated(true, kill)::assertNoCrashes)
        .hasMessageContaining("n1 crashed by itself at 0.500s: it threw")
        .hasMessageContaining("out of space");
  }

  /** Runs a trial of one simulated node, whose incarnations throw after these times. */
  private Run throwingAfter(Duration... times) {
    return throwing(times).run();
  }

  private Trial throwing(Duration... times) {
    var due = new ArrayDeque<>(List.of(times));
    var node =
        new SimulatedNode() {
          private SimulatedHost host;

          @Override
          public void start(SimulatedHost newHost) {
            host = newHost;
            if (!due.isEmpty()) {
              host.after(due.remove(), () -> Integer.parseInt("boom"));
            }
          }

          @Override
          public void receive(String src, Map<String, @Nullable Object> body) {
            host.send(src, Map.of("type", "ok", "in_reply_to", body.get("msg_id")));
          }
        };
    return connected(RpcClient.connector(ofSeconds(1))).on(SimulatedBackend.of(1, name -> node));
  }

  @Test
  void a_simulated_node_that_crashes_after_its_last_response_has_not_recovered() {
    var workload =
        new Workload(
            "crashing",
            RpcClient.connector(ofSeconds(1)),
            invoke(WORK).repeat().stagger(ofMillis(10)),
            Generators.sequence(invoke(FINISH), Generators.sleep(ofSeconds(2))),
            "progress",
            new Progress(FINISH, "a response"));

    Run run = throwing(ofSeconds(2)).workload(workload.ignoring(WORK)).run();

    assertThat(run.text())
        .contains("is INCONCLUSIVE", "n1 was not seen to recover: it crashed at 2.000s");
  }

  @Test
  void a_crash_that_kept_a_fault_from_its_target_comes_first() {
    var pause = Fault.pause(Targets.named("n1")).once(ofMillis(100)).after(ofMillis(700));

    assertThat(throwing(ofMillis(500)).faults(pause).run().text().lines().skip(1))
        .first(InstanceOfAssertFactories.STRING)
        .contains("cause:", "n1 crashed by itself at 0.500s");
  }

  @Test
  void the_final_heal_starts_a_simulated_node_that_threw() {
    Run run = throwingAfter(ofMillis(500)).assertValid();
    assertThatThrownBy(run::assertNoCrashes).hasMessageContaining("n1 crashed by itself at 0.500s");
  }

  @Test
  void a_simulated_node_that_throws_again_after_the_final_heal_failed_its_restart() {
    assertThat(failedRestart(throwingAfter(ofMillis(500), ofMillis(100))))
        .contains("after it crashed at 0.500s", "boom");
  }

  @Test
  void a_crash_under_a_disk_fault_is_attributed_to_it() {
    var full = Fault.fullDisk(Targets.all()).once(ofMillis(400)).after(ofMillis(300));
    Run run = simulated(true, full);
    assertThat(run.verdict().evidence().notes().get(0))
        .startsWith("n1 crashed after the injected full-disk");
    // The node never writes, so the fault is not confirmed.
    assertThatThrownBy(run::assertNoCrashes).hasMessageStartingWith("crash is INCONCLUSIVE");
  }
}
