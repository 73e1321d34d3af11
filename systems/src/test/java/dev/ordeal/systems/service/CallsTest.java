package dev.ordeal.systems.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.simulator.Simulator;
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

  private final Simulator simulator =
      new Simulator(1, 3, Systems.named("checkpoint-log", Map.of()));
  private final List<Map<String, @Nullable Object>> calls = new ArrayList<>();

  private Map<String, @Nullable Object> request(String client, String f, @Nullable Object value) {
    List<@Nullable Object> op = new ArrayList<>(List.of(f, "a"));
    op.add(value);
    simulator.request(client, "n2", Bodies.of("type", "txn", "msg_id", 1L, "ops", List.of(op)));
    simulator.run(SOON);
    return simulator.inbox(client).get(0);
  }

  private static Object held(Map<String, @Nullable Object> response) {
    return ((List<?>) ((List<?>) response.get("ops")).get(0)).get(2);
  }

  @Test
  void a_call_repeated_after_a_restart_is_not_executed_again() {
    simulator.run(SOON);
    simulator.filter((from, to, body) -> {
      if (Simulator.is(body, "call")) {
        calls.add(body);
      }
      return true;
    });
    assertThat(request("c1", "add", 5L)).containsEntry("type", "txn_ok");
    simulator.kill("n1");
    simulator.start("n1");
    simulator.run(SOON);
    calls.forEach(late -> simulator.program("n1").receive(new Message("n2", late)));
    simulator.run(SOON);
    assertThat(held(request("c2", "r", null))).isEqualTo(5L);
  }

  @Test
  void a_call_to_a_node_with_an_unknown_incarnation_is_executed() {
    simulator.filter((from, to, body) -> !Simulator.is(body, "life"));
    simulator.kill("n2");
    simulator.start("n2");
    assertThat(request("c1", "add", 5L)).containsEntry("type", "txn_ok");
    assertThat(held(request("c2", "r", null))).isEqualTo(5L);
  }
}
