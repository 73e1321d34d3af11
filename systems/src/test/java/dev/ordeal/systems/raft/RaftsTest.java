package dev.ordeal.systems.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.world.KeyClient;
import dev.ordeal.systems.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the basic behaviour of the Raft variants, and their error responses to requests that they
 * cannot serve.
 */
class RaftsTest {

  private static World world(String system, String... options) {
    Map<String, String> all = options.length == 0 ? Map.of() : Map.of(options[0], options[1]);
    var world = new World(7, 5, Systems.named(system, all));
    world.run(Duration.ofSeconds(1));
    return world;
  }

  private static void fails(Map<String, @Nullable Object> answer, long code) {
    assertThat(answer).containsEntry("type", "error").containsEntry("code", code);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft-votes", "raft"})
  void what_is_written_at_one_node_is_read_at_every_other(String system) {
    World world = world(system);
    for (long key = 0; key < 20; key++) {
      new KeyClient(world, "w" + key, "n" + (1 + key % 5)).write(key, "v" + key);
    }
    for (int node = 1; node <= 5; node++) {
      var reader = new KeyClient(world, "r" + node, "n" + node);
      for (long key = 0; key < 20; key++) {
        assertThat(reader.read(key)).isEqualTo("v" + key);
      }
      assertThat(reader.read("never written")).isNull();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft-votes", "raft"})
  void one_node_leads(String system) {
    World world = world(system);
    long leaders =
        List.of("n1", "n2", "n3", "n4", "n5").stream()
            .filter(node -> world.program(node).leads())
            .count();
    assertThat(leaders).isEqualTo(1);
  }

  @Test
  void a_value_is_set_only_if_the_key_holds_what_is_expected() {
    var client = new KeyClient(world("raft"), "c1", "n1");
    fails(client.cas("k", 1L, 2L), 20);
    client.write("k", 1L);
    fails(client.cas("k", 2L, 3L), 22);
    assertThat(client.cas("k", 1L, 2L)).containsEntry("type", "cas_ok").containsEntry("key", "k");
    assertThat(client.read("k")).isEqualTo(2L);
  }

  @Test
  void members_come_and_go_one_at_a_time() {
    World world = world("raft", "members", "3");
    var client = new KeyClient(world, "c1", "n2");
    client.write("k", 1L);
    assertThat(client.members().get("members")).isEqualTo(List.of("n1", "n2", "n3"));
    client.join("n5");
    client.leave("n1");
    client.leave("n2");
    client.join("n4");
    client.awaitSettled();
    world.run(Duration.ofMillis(200));
    assertThat(client.members().get("members")).isEqualTo(List.of("n3", "n4", "n5"));
    assertThat(client.read("k")).isEqualTo(1L);
    fails(client.ask("type", "join", "node", "n9"), 22);
    client.leave("n3");
    client.leave("n4");
    fails(client.ask("type", "leave", "node", "n5"), 22);
    client.write("k", 2L);
    assertThat(client.read("k")).isEqualTo(2L);
  }

  @Test
  void the_log_is_replaced_by_snapshots_from_which_a_node_that_was_away_goes_on() {
    World world = world("raft", "snapshot-entries", "10");
    world.kill("n5");
    var client = new KeyClient(world, "c1", "n1");
    for (long value = 0; value < 100; value++) {
      client.write("k", value);
    }
    world.start("n5");
    world.run(Duration.ofSeconds(1));
    RaftNode back = (RaftNode) world.program("n5");
    assertThat(back.server().log.snapshot()).isNotEmpty();
    assertThat(back.server().log.first()).isGreaterThan(50);
    assertThat(back.server().applier.read(Map.of("type", "read", "key", "k")))
        .containsEntry("value", 99L);
  }

  @Test
  void without_a_majority_nothing_is_answered_but_that_it_cannot_be() {
    World world = world("raft");
    List.of("n3", "n4", "n5").forEach(world::kill);
    world.run(Duration.ofSeconds(1));
    var client = new KeyClient(world, "c1", "n1");
    fails(client.tryRead("k"), 11);
    fails(client.tryWrite("k", 1L), 11);
  }

  @Test
  void what_is_malformed_is_refused() {
    var client = new KeyClient(world("raft"), "c1", "n1");
    fails(client.ask("type", "write", "key", "k"), 12);
    fails(client.ask("type", "write", "key", true, "value", 1L), 12);
    fails(client.ask("type", "write", "key", "k", "value", "x".repeat(1 << 20)), 12);
    fails(client.ask("type", "dance"), 10);
  }
}
