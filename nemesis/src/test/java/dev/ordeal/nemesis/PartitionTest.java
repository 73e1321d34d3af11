package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.history.PlainData;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each partition shape cuts exactly its links, and that healing restores them. */
class PartitionTest extends SimulatedFaults {
  private static final int DRAWS = 10;

  @ParameterizedTest
  @MethodSource("dev.ordeal.nemesis.ShapeParser#constants")
  void a_shape_cuts_exactly_its_links_and_its_healing_restores_all(Shape shape) throws Exception {
    for (Cut cut : Cut.values()) {
      var fault = Fault.partition(shape, cut).withoutTraffic();
      var nemesis = fault.every(Duration.ofSeconds(5)).nemesis();
      for (long draw = 0; draw < DRAWS; draw++) {
        var grudge = shape.grudge(testbed.cluster(), new SplittableRandom(draw));
        var done = Testbed.inject(nemesis, fault, draw, testbed.cluster());
        assertThat((Map<?, ?>) done)
            .as("what the history says, draw %d", draw)
            .isEqualTo(
                Map.of(
                    shape.word(),
                    PlainData.of(grudge.plain()),
                    "cut",
                    word(cut),
                    "traffic",
                    "none",
                    "bit",
                    true,
                    "probe",
                    ((Map<?, ?>) done).get("probe")));
        var open = new HashSet<>(Testbed.links());
        open.removeAll(grudge.links());
        assertThat(testbed.deliveringLinks()).as("%s, draw %d", cut, draw).isEqualTo(open);
        Testbed.takeBack(nemesis, fault, testbed.cluster());
        assertThat(testbed.deliveringLinks())
            .as("%s, draw %d, healed", cut, draw)
            .isEqualTo(Testbed.links());
      }
    }
  }

  @Test
  void healing_everything_restores_the_links_and_may_be_done_again() throws Exception {
    var fault = Fault.partition(Shape.HALVES);
    var nemesis = fault.every(Duration.ofSeconds(5)).nemesis();
    Testbed.inject(nemesis, fault, 1, testbed.cluster());
    assertThat(testbed.deliveringLinks()).isNotEqualTo(Testbed.links());
    nemesis.heal(testbed.cluster());
    nemesis.heal(testbed.cluster());
    assertThat(testbed.deliveringLinks()).isEqualTo(Testbed.links());
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s|rest", "%s->rest", "rest->%s", "%s|n5", "%s+n5|rest", "%s|n4&n5->n4"})
  void a_shape_resolves_the_leader_at_each_injection(String shape) throws Exception {
    var fault = Fault.partition(Shape.of(shape.formatted("leader"))).withoutTraffic();
    var plan = fault.every(Duration.ofSeconds(5));
    assertThat(Plan.parse(plan.text()).text()).isEqualTo(plan.text());
    var nemesis = plan.nemesis();
    testbed.elect("nobody");
    nemesis.requireSupport(testbed.cluster());
    assertThat(Testbed.inject(nemesis, fault, 0, testbed.cluster()))
        .isEqualTo(Map.of("nodes", List.of(), "failed", "no node matches 'leader'"));
    for (String leader : List.of("n3", "n1")) {
      testbed.elect(leader);
      Testbed.inject(nemesis, fault, 0, testbed.cluster());
      var open = new HashSet<>(Testbed.links());
      var named = Shape.of(shape.formatted(leader));
      open.removeAll(named.grudge(Testbed.NAMES, new SplittableRandom(0)).links());
      assertThat(testbed.deliveringLinks()).isEqualTo(open);
      Testbed.takeBack(nemesis, fault, testbed.cluster());
      assertThat(testbed.deliveringLinks()).isEqualTo(Testbed.links());
    }
  }

  @Test
  void partition_leader_isolates_the_leader_and_requires_a_way_to_find_it() {
    var plan = Plan.parse("partition leader, 1 s of every 5 s");
    assertThat(plan.faults()).containsExactly(Fault.partition(Shape.ISOLATE_LEADER));
    assertThatThrownBy(
            () -> plan.nemesis().requireSupport(Lacking.of(testbed.cluster(), Leadership.class)))
        .hasMessageContaining("add .leader(...)");
  }

  private static String word(Cut cut) {
    return cut == Cut.REFUSE ? "refuse" : "blackhole";
  }
}
