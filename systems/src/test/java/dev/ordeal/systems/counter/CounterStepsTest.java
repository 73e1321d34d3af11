package dev.ordeal.systems.counter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.world.World;
import dev.ordeal.systems.world.WorldClient;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests with scripted scenarios how {@code counter-replicated} and {@code counter-broadcast}
 * differ.
 */
class CounterStepsTest {
  private static final String KEY = "visits";

  private static World world(String system) {
    var world = new World(7, 5, Systems.named(system, Map.of()));
    world.run(Duration.ofSeconds(1));
    return world;
  }

  private static final class Visitor extends WorldClient {
    Visitor(World world, String node) {
      super(world, "visitor of " + node, node, Duration.ofSeconds(3));
    }

    void adds(long amount) {
      assertThat(ask("type", "add", "key", KEY, "amount", amount)).containsEntry("type", "add_ok");
    }

    Map<String, @Nullable Object> addsOnce(@Nullable Object session, long serial) {
      return ask("type", "add", "key", KEY, "amount", 1L, "session", session, "serial", serial);
    }

    @Nullable Object reads() {
      return ask("type", "read", "key", KEY).get("value");
    }
  }

  @Test
  void a_request_counts_once_at_whichever_nodes_it_is_made() {
    World world = world("counter-replicated");
    var first = new Visitor(world, "n1");
    var second = new Visitor(world, "n2");
    Object session = first.ask("type", "session").get("session");
    assertThat(first.addsOnce(session, 1)).containsEntry("value", 1L);
    assertThat(second.addsOnce(session, 1)).containsEntry("value", 1L);
    assertThat(second.addsOnce(session, 2)).containsEntry("value", 2L);
  }

  @Test
  void what_is_taken_away_is_gone_at_every_node() {
    World world = world("counter-replicated");
    new Visitor(world, "n1").adds(5);
    new Visitor(world, "n2").adds(-2);
    assertThat(new Visitor(world, "n3").reads()).isEqualTo(3L);
  }

  @Test
  void nothing_is_added_to_a_text() {
    var visitor = new Visitor(world("counter-replicated"), "n1");
    visitor.ask("type", "write", "key", KEY, "value", "many");
    assertThat(visitor.ask("type", "add", "key", KEY, "amount", 1L)).containsEntry("code", 22L);
    assertThat(visitor.reads()).isEqualTo("many");
  }

  /**
   * This is the bug: the restarted node is readmitted as a replica without receiving the missed
   * updates.
   */
  @Test
  void a_replica_of_a_broadcast_never_hears_what_it_missed() {
    World world = world("counter-broadcast");
    var visitor = new Visitor(world, "n1");
    visitor.adds(1);
    world.kill("n5");
    visitor.adds(10);
    world.start("n5");
    world.run(Duration.ofSeconds(2));
    visitor.adds(100);
    assertThat(visitor.reads()).isEqualTo(111L);
    assertThat(new Visitor(world, "n5").reads()).isEqualTo(101L);
  }
}
