package dev.ordeal.systems.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.simulator.Simulator;
import dev.ordeal.systems.simulator.SimulatorClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests with scripted scenarios which path link-state routing chooses. */
class LinkStateStepsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration SOON = Duration.ofMillis(500);
  private static final String SQUARE = "n1|n2,n2|n3,n3|n4,n4|n1";

  /** Five nodes in a ring, with an extra link between n1 and n3. */
  private final Simulator simulator = simulator(5, Map.of());

  private static Simulator simulator(int nodes, Map<String, String> options) {
    var simulator = new Simulator(7, nodes, Systems.named("route-link-state", options));
    simulator.run(SOON);
    return simulator;
  }

  private static Map<String, ?> request(Simulator simulator, String from, String to) {
    var client = new SimulatorClient(simulator, "client-" + simulator.now(), from, TIMEOUT) {};
    return client.request("type", "reach", "to", to);
  }

  private static Object way(Simulator simulator, String from, String to) {
    return request(simulator, from, to).get("way");
  }

  private static void cut(Simulator simulator, String one, String other) {
    simulator.cut(one, other);
    simulator.cut(other, one);
  }

  @Test
  void a_lost_link_is_led_around_and_used_again_once_it_is_back() {
    assertThat(way(simulator, "n2", "n4")).isEqualTo(List.of("n2", "n3", "n4"));
    cut(simulator, "n3", "n4");
    simulator.run(SOON);
    assertThat(way(simulator, "n2", "n4")).isEqualTo(List.of("n2", "n1", "n5", "n4"));
    simulator.healAll();
    simulator.run(SOON);
    assertThat(way(simulator, "n2", "n4")).isEqualTo(List.of("n2", "n3", "n4"));
  }

  @Test
  void a_link_that_carries_one_way_only_is_lost() {
    simulator.cut("n4", "n3");
    simulator.run(SOON);
    assertThat(way(simulator, "n3", "n4")).isEqualTo(List.of("n3", "n1", "n5", "n4"));
  }

  /**
   * n4 has not learnt that the link between n1 and n2 is down, and would send traffic for n2 back
   * to n1. It must follow the route that the source node chose.
   */
  @Test
  void no_routing_loop_forms_while_nodes_disagree() {
    Simulator square = simulator(4, Map.of("links", SQUARE));
    square.filter((from, to, body) -> !(to.equals("n4") && Simulator.is(body, "links")));
    cut(square, "n1", "n2");
    square.run(SOON);
    assertThat(way(square, "n1", "n2")).isEqualTo(List.of("n1", "n4", "n3", "n2"));
    assertThat(request(square, "n4", "n2").get("text")).isEqualTo("no response from n2");
    square.filter((from, to, body) -> true);
    square.run(SOON);
    assertThat(way(square, "n4", "n2")).isEqualTo(List.of("n4", "n3", "n2"));
  }

  /**
   * n3 last announced that it has no link to n4, and its new incarnation restarts its sequence
   * numbers.
   */
  @Test
  void the_link_state_of_a_restarted_node_supersedes_its_old_one() {
    cut(simulator, "n3", "n4");
    simulator.run(SOON);
    simulator.kill("n3");
    simulator.healAll();
    simulator.start("n3");
    simulator.run(SOON);
    assertThat(way(simulator, "n2", "n4")).isEqualTo(List.of("n2", "n3", "n4"));
  }

  @Test
  void a_node_that_is_gone_for_good_is_forgotten() {
    assertThat(known()).contains("n3");
    simulator.kill("n3");
    simulator.run(Duration.ofSeconds(13));
    assertThat(known()).isEqualTo(Set.of("n1", "n2", "n4", "n5"));
  }

  /** Returns the nodes that the routers currently advertise as known. */
  private Set<String> known() {
    var known = new HashSet<String>();
    simulator.filter((from, to, body) -> {
      if (body.get("knows") instanceof Map<?, ?> numbers) {
        numbers.keySet().forEach(node -> known.add(String.valueOf(node)));
      }
      return true;
    });
    simulator.run(SOON);
    return known;
  }
}
