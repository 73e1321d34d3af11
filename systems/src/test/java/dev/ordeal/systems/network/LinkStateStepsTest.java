package dev.ordeal.systems.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.world.World;
import dev.ordeal.systems.world.WorldClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests with scripted scenarios which path link-state routing chooses. */
class LinkStateStepsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Duration SOON = Duration.ofMillis(500);
  private static final String SQUARE = "n1|n2,n2|n3,n3|n4,n4|n1";

  /** Five nodes in a ring, with an extra link between n1 and n3. */
  private final World world = world(5, Map.of());

  private static World world(int nodes, Map<String, String> options) {
    var world = new World(7, nodes, Systems.named("route-link-state", options));
    world.run(SOON);
    return world;
  }

  private static Map<String, ?> asked(World world, String from, String to) {
    var client = new WorldClient(world, "client-" + world.now(), from, PATIENCE) {};
    return client.ask("type", "reach", "to", to);
  }

  private static Object way(World world, String from, String to) {
    return asked(world, from, to).get("way");
  }

  private static void cut(World world, String one, String other) {
    world.cut(one, other);
    world.cut(other, one);
  }

  @Test
  void a_lost_link_is_led_around_and_used_again_once_it_is_back() {
    assertThat(way(world, "n2", "n4")).isEqualTo(List.of("n2", "n3", "n4"));
    cut(world, "n3", "n4");
    world.run(SOON);
    assertThat(way(world, "n2", "n4")).isEqualTo(List.of("n2", "n1", "n5", "n4"));
    world.mend();
    world.run(SOON);
    assertThat(way(world, "n2", "n4")).isEqualTo(List.of("n2", "n3", "n4"));
  }

  @Test
  void a_link_that_carries_one_way_only_is_lost() {
    world.cut("n4", "n3");
    world.run(SOON);
    assertThat(way(world, "n3", "n4")).isEqualTo(List.of("n3", "n1", "n5", "n4"));
  }

  /**
   * n4 has not learnt that the link between n1 and n2 is down, and would send traffic for n2 back
   * to n1. It must follow the route that the source node chose.
   */
  @Test
  void while_nodes_disagree_nothing_goes_round_in_a_circle() {
    World square = world(4, Map.of("links", SQUARE));
    square.filter((from, to, body) -> !(to.equals("n4") && World.is(body, "links")));
    cut(square, "n1", "n2");
    square.run(SOON);
    assertThat(way(square, "n1", "n2")).isEqualTo(List.of("n1", "n4", "n3", "n2"));
    assertThat(asked(square, "n4", "n2").get("text")).isEqualTo("no response from n2");
    square.filter((from, to, body) -> true);
    square.run(SOON);
    assertThat(way(square, "n4", "n2")).isEqualTo(List.of("n4", "n3", "n2"));
  }

  /**
   * n3 last announced that it has no link to n4, and its new incarnation restarts its sequence
   * numbers.
   */
  @Test
  void what_a_restarted_node_says_is_news() {
    cut(world, "n3", "n4");
    world.run(SOON);
    world.kill("n3");
    world.mend();
    world.start("n3");
    world.run(SOON);
    assertThat(way(world, "n2", "n4")).isEqualTo(List.of("n2", "n3", "n4"));
  }

  @Test
  void a_node_that_is_gone_for_good_is_forgotten() {
    assertThat(known()).contains("n3");
    world.kill("n3");
    world.run(Duration.ofSeconds(13));
    assertThat(known()).isEqualTo(Set.of("n1", "n2", "n4", "n5"));
  }

  /** Returns the nodes that the routers currently advertise as known. */
  private Set<String> known() {
    var known = new HashSet<String>();
    world.filter(
        (from, to, body) -> {
          if (body.get("knows") instanceof Map<?, ?> numbers) {
            numbers.keySet().forEach(node -> known.add(String.valueOf(node)));
          }
          return true;
        });
    world.run(SOON);
    return known;
  }
}
