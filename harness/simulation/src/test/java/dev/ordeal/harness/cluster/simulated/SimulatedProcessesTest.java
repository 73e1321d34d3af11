package dev.ordeal.harness.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatedProcessesTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir private Path folder;
  private Recorder nodes;

  @BeforeEach
  void open() throws Exception {
    nodes = new Recorder(1, folder, backend -> backend.syncTime(Duration.ofMillis(1)));
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void a_resumed_node_handles_each_source_in_order_and_the_sources_in_any_order() {
    var firsts = new HashSet<Object>();
    for (int round = 0; round < 30; round++) {
      nodes.seen("n2").clear();
      nodes.processes().pause(nodes.node("n2"));
      nodes.send("n1", "n2", "first");
      nodes.run(SECOND);
      nodes.host("n2").after(Duration.ofMillis(5), () -> nodes.seen("n2").add("timer"));
      nodes.host("n2").disk().sync(() -> nodes.seen("n2").add("synced"));
      nodes.run(SECOND);
      nodes.send("n1", "n2", "last");
      nodes.run(SECOND);
      assertThat(nodes.seen("n2")).isEmpty();
      nodes.processes().resume(nodes.node("n2"));
      nodes.run(Duration.ZERO);
      assertThat(nodes.seen("n2"))
          .containsExactlyInAnyOrder("first", "synced", "timer", "last")
          .containsSubsequence("first", "last");
      firsts.add(nodes.seen("n2").get(0));
    }
    assertThat(firsts).containsExactlyInAnyOrder("first", "synced", "timer");
  }

  @Test
  void the_clock_of_a_paused_node_goes_on() {
    long before = nodes.host("n1").now();
    nodes.processes().pause(nodes.node("n1"));
    nodes.run(SECOND);
    assertThat(nodes.host("n1").now() - before).isEqualTo(SECOND.toNanos());
  }

  @Test
  void a_cancelled_timer_does_not_run_even_if_it_came_due_during_a_pause() {
    var cancel = nodes.host("n1").after(SECOND, () -> nodes.seen("n1").add("timer"));
    nodes.processes().pause(nodes.node("n1"));
    nodes.run(SECOND);
    cancel.run();
    nodes.processes().resume(nodes.node("n1"));
    nodes.run(SECOND);
    assertThat(nodes.seen("n1")).isEmpty();
  }

  @Test
  void a_killed_node_forgets_its_timers() {
    nodes.host("n1").after(SECOND, () -> nodes.seen("n1").add("timer"));
    nodes.processes().kill(nodes.node("n1"));
    nodes.processes().start(nodes.node("n1"));
    nodes.run(SECOND.multipliedBy(2));
    assertThat(nodes.seen("n1")).isEmpty();
  }

  @Test
  void a_program_that_throws_crashes_and_logs_the_location() throws Exception {
    var pending = nodes.node("n1").rpc().call(Map.of("type", "crash"), SECOND);
    nodes.run(SECOND);
    assertThat(nodes.processes().alive(nodes.node("n1"))).isFalse();
    assertThat(pending.toCompletableFuture()).isCompletedExceptionally();
    nodes.processes().start(nodes.node("n1"));
    assertThat(nodes.processes().alive(nodes.node("n1"))).isTrue();
    nodes.close();
    assertThat(nodes.log("n1"))
        .contains("-- start", "-- crash: java.lang.IllegalStateException: told to crash")
        .contains("Recorder$Program.receive")
        .doesNotContain("simulated.Incarnation", "junit")
        .containsPattern("(?m)^0\\.\\d{9} ");
  }

  @Test
  void the_log_records_when_a_node_became_leader() throws Exception {
    nodes.send("n2", "n1", "lead");
    nodes.run(SECOND);
    nodes.close();
    assertThat(nodes.log("n1")).containsPattern("(?m)^0\\.\\d{9} leads$");
    assertThat(nodes.log("n2")).doesNotContain("leads");
  }

  @Test
  void a_program_that_cannot_start_is_a_setup_failure() {
    var backend =
        SimulatedBackend.of(
            3,
            name ->
                new SimulatedNode() {
                  @Override
                  public void start(SimulatedHost host) {
                    throw new IllegalStateException("no licence");
                  }

                  @Override
                  public void receive(String src, Map<String, @Nullable Object> body) {}
                });
    assertThatThrownBy(() -> backend.open(new Site(1, folder, folder.resolve("data"))))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("n1 crashed during startup")
        .hasMessageContaining("no licence");
  }

  @Test
  void the_leader_is_the_first_live_node_that_claims_leadership() {
    var leadership = nodes.cluster().capability(Leadership.class).orElseThrow();
    assertThat(leadership.leader()).isEmpty();
    nodes.send("n1", "n2", "lead");
    nodes.send("n1", "n3", "lead");
    nodes.run(SECOND);
    assertThat(leadership.leader()).contains(nodes.node("n2"));
    nodes.processes().kill(nodes.node("n2"));
    assertThat(leadership.leader()).contains(nodes.node("n3"));
  }

  @Test
  void synced_writes_survive_every_crash_and_unsynced_writes_some() throws Exception {
    int survived = 0;
    for (long seed = 0; seed < 100; seed++) {
      try (var recorder = new Recorder(seed, folder.resolve("seed" + seed), backend -> backend)) {
        recorder.host("n1").disk().write("k", Map.of("value", 1));
        recorder.host("n1").disk().sync(() -> {});
        recorder.run(SECOND);
        recorder.host("n1").disk().write("k", Map.of("value", 2));
        recorder.host("n1").disk().sync(() -> recorder.seen("n1").add("too late"));
        assertThat(recorder.host("n1").disk().read("k")).contains(Map.of("value", 2L));
        recorder.processes().kill(recorder.node("n1"));
        recorder.processes().start(recorder.node("n1"));
        recorder.run(SECOND);
        var value = (Long) recorder.host("n1").disk().read("k").orElseThrow().get("value");
        assertThat(value).as("seed %d", seed).isIn(1L, 2L);
        assertThat(recorder.seen("n1")).isEmpty();
        survived += value == 2 ? 1 : 0;
      }
    }
    assertThat(survived).isBetween(20, 80);
  }

  @Test
  void the_disk_of_a_paused_node_finishes_what_it_has_begun() {
    nodes.host("n1").disk().write("k", Map.of("value", 1));
    nodes.host("n1").disk().sync(() -> nodes.seen("n1").add("synced"));
    nodes.processes().pause(nodes.node("n1"));
    nodes.run(SECOND);
    nodes.processes().kill(nodes.node("n1"));
    nodes.processes().start(nodes.node("n1"));
    assertThat(nodes.host("n1").disk().read("k")).contains(Map.of("value", 1L));
  }

  @Test
  void a_program_of_an_earlier_incarnation_has_no_effect() {
    var old = nodes.host("n1");
    nodes.processes().kill(nodes.node("n1"));
    nodes.processes().start(nodes.node("n1"));
    old.send("n2", Map.of("type", "say", "text", "from the grave"));
    old.disk().write("k", Map.of());
    nodes.run(SECOND);
    assertThat(nodes.seen("n2")).isEmpty();
    assertThat(nodes.host("n1").disk().read("k")).isEmpty();
  }
}
