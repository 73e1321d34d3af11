package dev.ordeal.systems.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.simulator.KeyClient;
import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that scripted scenarios break each buggy hash ring but not the correct one. */
@Tag("ci")
class BugsTest {

  private static Simulator simulator(String system) {
    var simulator = new Simulator(5, 5, Systems.named(system, Map.of()));
    simulator.run(Duration.ofMillis(200));
    return simulator;
  }

  private static KeyClient client(Simulator simulator, String node) {
    return new KeyClient(simulator, "c" + simulator.now() + node, node);
  }

  /** Returns the replicas of a key when all five nodes are members. */
  private static List<String> replicas(long key) {
    var ring = new HashRing(List.of("n1", "n2", "n3", "n4", "n5"), 64);
    return ring.replicas(Long.toString(key), 3);
  }

  private static String noReplicaOf(long key) {
    return LongStream.rangeClosed(1, 5)
        .mapToObj(node -> "n" + node)
        .filter(node -> !replicas(key).contains(node))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void the_modulo_ring_loses_the_keys_of_a_node_that_leaves() {
    Simulator simulator = simulator("ring-modulo");
    KeyClient client = client(simulator, "n2");
    for (long key = 0; key < 50; key++) {
      client.write(key, key);
    }
    client.leave("n1");
    simulator.run(Duration.ofSeconds(3));
    long lost = LongStream.range(0, 50).filter(key -> client.read(key) == null).count();
    assertThat(lost).isBetween(4L, 20L);
  }

  @Test
  void the_modulo_ring_serves_nothing_of_a_dead_node_until_it_is_made_to_leave() {
    Simulator simulator = simulator("ring-modulo");
    KeyClient client = client(simulator, "n2");
    for (long key = 0; key < 20; key++) {
      client.write(key, key);
    }
    simulator.kill("n1");
    assertThat(LongStream.range(0, 20).filter(key -> client.tryRead(key).containsKey("code")))
        .isNotEmpty();
    client.leave("n1");
    simulator.run(Duration.ofSeconds(3));
    assertThat(LongStream.range(0, 20).filter(key -> client.read(key) == null)).isNotEmpty();
  }

  @Test
  void the_sloppy_ring_takes_writes_on_both_sides_and_reads_go_back() {
    Simulator simulator = simulator("ring-sloppy");
    client(simulator, "n1").write(1L, "old");
    for (String one : List.of("n1", "n2")) {
      for (String other : List.of("n3", "n4", "n5")) {
        simulator.cut(one, other);
        simulator.cut(other, one);
      }
    }
    client(simulator, "n3").write(1L, "new");
    assertThat(client(simulator, "n4").read(1L)).isEqualTo("new");
    assertThat(client(simulator, "n2").tryRead(1L).get("value")).isNotEqualTo("new");
    simulator.healAll();
    simulator.run(Duration.ofSeconds(5));
    for (int node = 1; node <= 5; node++) {
      assertThat(client(simulator, "n" + node).read(1L)).as("handed over").isEqualTo("new");
      assertThat(client(simulator, "n" + node).members()).containsEntry("settled", true);
    }
  }

  @Test
  void the_sloppy_ring_loses_an_acknowledged_write_to_a_clock_that_is_ahead() {
    Simulator simulator = simulator("ring-sloppy");
    simulator.skew("n1", Duration.ofSeconds(10));
    client(simulator, "n1").write(1L, "before");
    client(simulator, "n2").write(1L, "after");
    assertThat(client(simulator, "n3").read(1L)).isEqualTo("before");
  }

  /** Starts a write that reaches only the first of three replicas. */
  private static void writeToTheFirstOnly(Simulator simulator, long key, Object value) {
    String coordinator = noReplicaOf(key);
    client(simulator, coordinator).send("type", "write", "key", key, "value", value);
    long before = simulator.sent();
    while (simulator.sent() < before + 3) {
      before = simulator.sent();
      simulator.run(Duration.ofNanos(20_000));
    }
    simulator.cut(coordinator, replicas(key).get(1));
    simulator.cut(coordinator, replicas(key).get(2));
    simulator.run(Duration.ofMillis(50));
  }

  private static List<@Nullable Object> readAtTheFirstThenAtTheSecond(
      Simulator simulator, long key) {
    Object first = client(simulator, replicas(key).get(0)).tryRead(key).get("value");
    simulator.cut(replicas(key).get(0), replicas(key).get(1));
    simulator.cut(replicas(key).get(1), replicas(key).get(0));
    Object second = client(simulator, replicas(key).get(1)).tryRead(key).get("value");
    return java.util.Arrays.asList(first, second);
  }

  @Test
  void the_naive_quorum_ring_reads_the_old_value_after_the_new_one() {
    Simulator simulator = simulator("ring-quorum-naive");
    client(simulator, "n1").write(1L, "old");
    simulator.run(Duration.ofMillis(100));
    writeToTheFirstOnly(simulator, 1L, "new");
    assertThat(readAtTheFirstThenAtTheSecond(simulator, 1L)).containsExactly("new", "old");
  }

  @Test
  void the_atomic_ring_writes_back_the_value_that_it_returns() {
    Simulator simulator = simulator("ring-atomic");
    client(simulator, "n1").write(1L, "old");
    simulator.run(Duration.ofMillis(100));
    writeToTheFirstOnly(simulator, 1L, "new");
    List<@Nullable Object> read = readAtTheFirstThenAtTheSecond(simulator, 1L);
    assertThat(read.get(1)).isEqualTo(read.get(0));
  }

  @Test
  void the_atomic_ring_takes_nothing_that_was_sent_in_an_older_view() {
    Simulator simulator = simulator("ring-atomic");
    KeyClient client = client(simulator, "n1");
    client.leave("n5");
    client.awaitSettled();
    simulator.run(Duration.ofSeconds(1));
    var stale =
        new Accepted(ViewBallot.of(1, 1, new IdSource(4, 1)), KeyState.NONE.next(1, "stale"));
    for (int node = 1; node <= 5; node++) {
      simulator.request(
          "n5",
          "n" + node,
          Bodies.of(
              "type", "key-accept", "key", "1", "view", 1L, "call", 1L, "proposed", stale.body()));
    }
    simulator.run(Duration.ofSeconds(1));
    assertThat(client.read(1L)).isNull();
  }

  @Test
  void on_the_atomic_ring_a_dead_node_can_be_made_to_leave_and_nothing_is_lost() {
    Simulator simulator = simulator("ring-atomic");
    KeyClient client = client(simulator, "n1");
    for (long key = 0; key < 50; key++) {
      client.write(key, key);
    }
    for (String dead : List.of("n4", "n5")) {
      simulator.kill(dead);
      client.leave(dead);
      client.awaitSettled();
    }
    for (long key = 0; key < 50; key++) {
      assertThat(client.read(key)).isEqualTo(key);
    }
    assertThat(client.request("type", "holds").get("entries"))
        .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.MAP)
        .isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ring-sloppy", "ring-quorum-naive", "ring-atomic"})
  void replicas_that_missed_writes_catch_up_without_client_requests(String system) {
    Simulator simulator = simulator(system);
    simulator.kill("n3");
    KeyClient client = client(simulator, "n1");
    for (long key = 0; key < 60; key++) {
      client.write(key, key);
    }
    simulator.start("n3");
    simulator.run(Duration.ofSeconds(8));
    Map<String, @Nullable Object> holds = client(simulator, "n3").holds();
    long expected = LongStream.range(0, 60).filter(key -> replicas(key).contains("n3")).count();
    assertThat(Bodies.fields(holds, "entries")).hasSize((int) expected);
    for (int node = 1; node <= 5; node++) {
      Bodies.fields(client(simulator, "n" + node).holds(), "roots")
          .forEach((range, root) -> {
            Object here = Bodies.fields(holds, "roots").get(range);
            assertThat(here == null || here.equals(root)).as(range).isTrue();
          });
    }
  }
}
