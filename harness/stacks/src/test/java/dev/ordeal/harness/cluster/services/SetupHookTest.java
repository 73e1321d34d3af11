package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Progress;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a setup hook can ask of its nodes. */
@Tag("ci")
class SetupHookTest {
  @TempDir private Path folder;

  @Test
  void a_node_fills_placeholders_as_for_its_command() throws IOException {
    var text = "${name} ${db.advertised.addresses}";
    try (var stub = new Caller("pay", "127.0.0.1", 0)) {
      var db = Callers.process("db").environment("TEXT", text);
      try (var cluster =
          Callers.open(Stack.of(db, Service.running("pay", stub::address)), folder)) {
        var node = Callers.node(cluster, "db");
        assertThat(node.fill(text)).isEqualTo(Callers.request(cluster, "db", "env TEXT"));
        assertThatThrownBy(() -> node.fill("${bd.port}"))
            .hasMessageContaining("unknown placeholder");
        assertThatThrownBy(() -> Callers.node(cluster, "pay").fill(text))
            .hasMessageContaining("Ordeal did not start it");
        assertThatThrownBy(node::awaitLeader).hasMessageContaining(".leaderWhen(...)");
      }
    }
  }

  @Test
  void nodes_that_fail_or_hang_do_not_hide_the_leader() throws Exception {
    var end = new CountDownLatch(1);
    var polls = new AtomicInteger();
    Leadership.Claim claim =
        node ->
            switch (node.name()) {
              case "n1" -> throw new IOException("down");
              case "n2" -> polls.get() > 2 && end.await(1, TimeUnit.HOURS);
              default -> polls.incrementAndGet() > 3;
            };
    try (var stub = new Caller("db", "127.0.0.1", 0);
        var cluster = Callers.open(three(stub).leaderWhen(claim), folder)) {
      assertThat(cluster.nodes().get(0).awaitLeader().name()).isEqualTo("n3");
    } finally {
      end.countDown();
    }
  }

  @Test
  void the_newest_of_several_claims_wins() throws Exception {
    Set<String> claimants = ConcurrentHashMap.newKeySet();
    try (var stub = new Caller("db", "127.0.0.1", 0);
        var cluster =
            Callers.open(three(stub).leaderWhen(node -> claimants.contains(node.name())), folder)) {
      var leadership = cluster.capability(Leadership.class).orElseThrow();
      for (String next : new String[] {"n2", "n3", "n1"}) {
        claimants.add(next);
        Awaitility.await()
            .until(() -> leadership.leader().map(Node::name).orElse(""), next::equals);
      }
    }
  }

  @Test
  void a_wait_that_times_out_reports_the_last_response_of_each_node() throws Exception {
    Leadership.Claim claim =
        node -> {
          if (node.name().equals("n1")) {
            throw new IOException("wrong password");
          }
          return false;
        };
    try (var stub = new Caller("db", "127.0.0.1", 0);
        var cluster =
            Callers.open(
                three(stub).leaderWhen(claim).startTimeout(Duration.ofSeconds(1)), folder)) {
      assertThatThrownBy(cluster.nodes().get(0)::awaitLeader)
          .isInstanceOf(SetupFailure.class)
          .hasMessageContainingAll(
              ".startTimeout(", "n1: java.io.IOException: wrong password", "n2: does not lead");
    }
  }

  /** The report places log lines by the wall-clock time at which the history began. */
  @Test
  void the_recorded_start_of_the_history_follows_the_hook() {
    var hookEnded = new AtomicReference<Instant>();
    var workload =
        new Workload(
            "one",
            node -> op -> op.ok(),
            Generators.invoke("ask"),
            Generators.nothing(),
            "progress",
            new Progress("ask", "a response"));
    var run =
        Trial.named("hook")
            .faults(NoFaults.PLAN)
            .store(RunStore.at(folder))
            .quiet()
            .on(RunningBackend.inThisJvm())
            .setup(nodes -> hookEnded.set(Instant.now()))
            .workload(workload)
            .time(Duration.ofMillis(100))
            .recovery(Duration.ofMillis(100))
            .run();
    assertThat(StoredRun.open(run.directory()).info().began().orElseThrow())
        .isAfterOrEqualTo(hookEnded.get());
  }

  private static RunningBackend three(Caller stub) {
    String address = "127.0.0.1:" + stub.address().getPort();
    return RunningBackend.at(address, address, address);
  }
}
