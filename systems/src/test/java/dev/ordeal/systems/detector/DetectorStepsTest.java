package dev.ordeal.systems.detector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.world.World;
import dev.ordeal.systems.world.WorldClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with scripted scenarios which nodes each failure detector suspects. */
class DetectorStepsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Duration LONG = Duration.ofSeconds(5);

  private static World world(String system) {
    var world = new World(5, 5, Systems.named(system, Map.of()));
    world.run(LONG);
    return world;
  }

  private static Object suspects(World world, String node) {
    var client = new WorldClient(world, "client-" + world.now(), node, PATIENCE) {};
    return client.ask("type", "suspects").get("suspects");
  }

  @ParameterizedTest
  @ValueSource(strings = {"detector-phi", "detector-timer", "detector-ask"})
  void the_dead_are_suspected_and_forgiven_when_they_are_back(String system) {
    World world = world(system);
    assertThat(suspects(world, "n1")).isEqualTo(List.of());
    world.kill("n3");
    world.run(LONG);
    assertThat(suspects(world, "n1")).isEqualTo(List.of("n3"));
    world.start("n3");
    world.run(LONG);
    assertThat(suspects(world, "n1")).isEqualTo(List.of());
    assertThat(suspects(world, "n3")).isEqualTo(List.of());
  }

  /** The resumed node receives no heartbeats either, so it soon suspects all the others. */
  @Test
  void with_a_fixed_time_out_who_was_silent_once_is_dead_for_ever() {
    World world = world("detector-fixed");
    world.pause("n3");
    world.run(Duration.ofSeconds(1));
    world.resume("n3");
    world.run(LONG);
    assertThat(suspects(world, "n1")).isEqualTo(List.of("n3"));
    assertThat(suspects(world, "n3")).isEqualTo(List.of("n1", "n2", "n4", "n5"));
  }

  @Test
  void a_node_behind_one_broken_link_is_vouched_for_by_others() {
    World world = world("detector-ask");
    world.cut("n1", "n3");
    world.cut("n3", "n1");
    world.run(LONG);
    assertThat(suspects(world, "n1")).isEqualTo(List.of());
    World unasked = world("detector-phi");
    unasked.cut("n3", "n1");
    unasked.run(LONG);
    assertThat(suspects(unasked, "n1")).isEqualTo(List.of("n3"));
  }

  @Test
  void after_each_mistake_a_growing_time_out_waits_longer_up_to_a_limit() {
    var listener = new GrowingTimeout(Duration.ofNanos(100), 0);
    assertThat(listener.suspects(101)).isTrue();
    listener.heard(101);
    assertThat(listener.suspects(301)).isFalse();
    assertThat(listener.suspects(302)).isTrue();
    for (long now = 1_000; now < 10_000; now += 1_000) {
      listener.heard(now);
    }
    assertThat(listener.suspects(9_400)).isFalse();
    assertThat(listener.suspects(9_401)).isTrue();
  }
}
