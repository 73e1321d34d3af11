package dev.ordeal.systems.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests that a call forwarded to the first node, which holds the accounts, is executed exactly once
 * despite duplicates and restarts.
 */
class CallsTest {
  private static final Duration SOON = Duration.ofMillis(200);

  private final World world = new World(1, 3, Systems.named("checkpoint-log", Map.of()));
  private final List<Map<String, @Nullable Object>> calls = new ArrayList<>();

  private Map<String, @Nullable Object> ask(String client, String f, @Nullable Object value) {
    List<@Nullable Object> op = new ArrayList<>(List.of(f, "a"));
    op.add(value);
    world.request(client, "n2", Bodies.of("type", "txn", "msg_id", 1L, "ops", List.of(op)));
    world.run(SOON);
    return world.inbox(client).get(0);
  }

  private static Object held(Map<String, @Nullable Object> answer) {
    return ((List<?>) ((List<?>) answer.get("ops")).get(0)).get(2);
  }

  @Test
  void one_that_comes_once_more_after_a_restart_is_not_done_again() {
    world.run(SOON);
    world.filter(
        (from, to, body) -> {
          if (World.is(body, "call")) {
            calls.add(body);
          }
          return true;
        });
    assertThat(ask("c1", "add", 5L)).containsEntry("type", "txn_ok");
    world.kill("n1");
    world.start("n1");
    world.run(SOON);
    calls.forEach(late -> world.program("n1").receive(new Message("n2", late)));
    world.run(SOON);
    assertThat(held(ask("c2", "r", null))).isEqualTo(5L);
  }

  @Test
  void one_to_a_node_that_nobody_knows_yet_is_done_all_the_same() {
    world.filter((from, to, body) -> !World.is(body, "life"));
    world.kill("n2");
    world.start("n2");
    assertThat(ask("c1", "add", 5L)).containsEntry("type", "txn_ok");
    assertThat(held(ask("c2", "r", null))).isEqualTo(5L);
  }
}
