package dev.ordeal.nemesis;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.running.NodeAction;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.internal.supervision.Supervision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests restarts of real nodes that depend on each other, and restarts that overlap with other
 * faults.
 */
@Timeout(120)
@Tag("ci")
class NodeLifecycleTest {
  private static final Fault KILL = Fault.kill(Targets.named("n1"));

  @TempDir private Path folder;
  private final Set<String> up = ConcurrentHashMap.newKeySet();
  private final AtomicInteger launches = new AtomicInteger();
  private final AtomicBoolean isReady = new AtomicBoolean(true);

  private Cluster open(Backend backend) throws IOException {
    Path logs = Files.createDirectory(folder.resolve("logs"));
    return backend.open(new Site(1, logs, Files.createDirectory(folder.resolve("data"))));
  }

  /** Returns a backend of three in-process nodes that are ready only when all three are running. */
  private RunningBackend quorum() {
    up.addAll(List.of("n1", "n2", "n3"));
    return RunningBackend.inThisJvm(3)
        .kills(node -> up.remove(node.name()), this::launch)
        .stops(node -> up.remove(node.name()), this::launch)
        .readyWhen(node -> up.size() == 3 && isReady.get());
  }

  private void launch(Node node) {
    launches.incrementAndGet();
    up.add(node.name());
  }

  private static Nemesis nemesis(Fault fault) {
    return fault.every(ofSeconds(5)).nemesis();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "stop", "power-loss", "bounce", "crash-loop"})
  void all_nodes_are_started_before_any_is_waited_for(String kind) throws Exception {
    var fault =
        switch (kind) {
          case "kill" -> Fault.kill(Targets.all());
          case "stop" -> Fault.stop(Targets.all());
          case "bounce" -> Fault.bounce(Targets.all());
          case "crash-loop" -> Fault.crashLoop(Targets.all());
          default -> Fault.powerLoss(Targets.all());
        };
    try (var cluster = open(quorum())) {
      var nemesis = nemesis(fault);
      Testbed.inject(nemesis, fault, 0, cluster);
      Testbed.takeBack(nemesis, fault, cluster);
      assertThat(up).hasSize(3);
      assertThat(launches.get()).isGreaterThanOrEqualTo(3);
    }
  }

  /** Each action returns only when those of the other two nodes have begun. */
  @ParameterizedTest
  @ValueSource(strings = {"kill all", "stop all", "power-loss all", "bounce all"})
  void all_targets_are_hit_together(String text) throws Exception {
    var fault = Plan.parse(text).faults().get(0);
    var begun = new CountDownLatch(3);
    NodeAction end =
        node -> {
          begun.countDown();
          begun.await();
          up.remove(node.name());
        };
    try (var cluster = open(quorum().kills(end, this::launch).stops(end, this::launch))) {
      var nemesis = nemesis(fault);
      assertThat(Testbed.inject(nemesis, fault, 0, cluster)).asString().contains("bit=true");
      Testbed.takeBack(nemesis, fault, cluster);
    }
  }

  @Test
  void a_kill_ends_a_start_quietly_and_only_its_own_heal_starts_the_node() throws Exception {
    try (var cluster = open(quorum().startTimeout(ofSeconds(60)))) {
      var nemesis = nemesis(KILL);
      Testbed.inject(nemesis, KILL, "#1", cluster);
      isReady.set(false);
      var restart = new FutureTask<>(() -> Testbed.takeBack(nemesis, KILL, "#1", cluster));
      new Thread(restart).start();
      var processes = cluster.capability(Processes.class).orElseThrow();
      await().until(() -> processes.alive(cluster.nodes().get(0)));

      Testbed.inject(nemesis, KILL, "#2", cluster);
      restart.get();
      assertThat(up).doesNotContain("n1");

      isReady.set(true);
      Testbed.takeBack(nemesis, KILL, "#2", cluster);
      assertThat(up).contains("n1");
      assertThat(launches).hasValue(2);
    }
  }

  @Test
  void time_under_another_fault_does_not_fail_a_restart() throws Exception {
    try (var cluster = open(quorum().startTimeout(ofSeconds(1)))) {
      var supervision = cluster.capability(Supervision.class).orElseThrow();
      var nemesis = nemesis(KILL);
      Testbed.inject(nemesis, KILL, 0, cluster);
      isReady.set(false);
      supervision.faultsActive(true);
      Testbed.takeBack(nemesis, KILL, cluster);

      isReady.set(true);
      supervision.beginFinalHeal(ofSeconds(60));
      assertThat(supervision.settle()).isEmpty();
      assertThat(launches).hasValue(1);
    }
  }

  @Test
  void a_slow_node_gets_the_recovery_time_too_but_only_once() throws Exception {
    try (var cluster = open(quorum().startTimeout(ofSeconds(1)))) {
      var supervision = cluster.capability(Supervision.class).orElseThrow();
      var nemesis = nemesis(KILL);
      Testbed.inject(nemesis, KILL, 0, cluster);
      isReady.set(false);
      supervision.beginFinalHeal(ofMillis(200));
      nemesis.heal(cluster);

      isReady.set(true);
      nemesis.heal(cluster);
      assertThat(supervision.settle())
          .singleElement()
          .satisfies(
              failed -> assertThat(failed.reason()).startsWith("was not ready within 1.2 s"));
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /bin/sh")
  void a_process_that_exits_while_its_dependency_is_down_is_launched_again() throws Exception {
    var fault = Fault.kill(Targets.all());
    var n2Runs = folder.resolve("n2-runs");
    var n1Failed = folder.resolve("n1-failed");
    var backend = ProcessBackend.of(2, place -> dependent(place, n2Runs, n1Failed));
    try (var cluster = open(backend)) {
      var nemesis = nemesis(fault);
      Testbed.inject(nemesis, fault, 0, cluster);
      Files.delete(n2Runs);
      Files.delete(n1Failed);
      Testbed.takeBack(nemesis, fault, cluster);
      assertThat(n1Failed).exists();
      assertThat(cluster.nodes())
          .allMatch(cluster.capability(Processes.class).orElseThrow()::alive);
    }
  }

  /** n1 exits unless n2 runs, and n2 comes up only when n1 has exited once. */
  private static List<String> dependent(NodePlace place, Path n2Runs, Path n1Failed) {
    String script =
        place.name().equals("n1")
            ? "[ -e %1$s ] || { touch %2$s; exit 1; }"
            : "until [ -e %2$s ]; do sleep 0.02; done; touch %1$s";
    var command =
        new ArrayList<>(
            List.of("/bin/sh", "-c", script.formatted(n2Runs, n1Failed) + "; exec \"$@\"", "sh"));
    command.addAll(
        JavaCommand.of(Ticker.class).archived(false).arguments("${address}").apply(place));
    return command;
  }
}
