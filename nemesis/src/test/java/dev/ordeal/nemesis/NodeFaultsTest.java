package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the kill and pause faults on simulated nodes: which nodes they target, their effects, and
 * how they are healed.
 */
class NodeFaultsTest extends SimulatedFaults {

  @BeforeEach
  void elects() {
    testbed.elect("n3");
  }

  @ParameterizedTest
  @CsvSource({"one,1", "minority,2", "majority,3", "all,5", "leader,1", "'n2,n5',2"})
  void a_crash_kills_its_targets_and_a_restart_starts_them(String word, int count)
      throws Exception {
    var fault = kill(Targets.of(word));
    var nemesis = nemesis(fault);
    for (long draw = 0; draw < 10; draw++) {
      var hit = nodes(Testbed.inject(nemesis, fault, draw, testbed.cluster()));
      assertThat(hit).as("draw %d", draw).hasSize(count);
      assertThat(testbed.alive()).as("draw %d", draw).isEqualTo(without(hit));
      assertThat(testbed.responding()).as("draw %d", draw).isEqualTo(without(hit));
      assertThat(nodes(Testbed.takeBack(nemesis, fault, testbed.cluster()))).isEqualTo(hit);
      assertThat(testbed.responding()).as("draw %d, restarted", draw).isEqualTo(ALL_NODES);
    }
  }

  @ParameterizedTest
  @CsvSource({"one,1", "minority,2", "majority,3", "all,5", "leader,1", "'n2,n5',2"})
  void a_pause_suspends_its_targets_until_they_are_resumed(String word, int count)
      throws Exception {
    var fault = pause(Targets.of(word));
    var nemesis = nemesis(fault);
    for (long draw = 0; draw < 10; draw++) {
      var hit = nodes(Testbed.inject(nemesis, fault, draw, testbed.cluster()));
      assertThat(hit).as("draw %d", draw).hasSize(count);
      assertThat(testbed.alive()).as("a paused process exists").isEqualTo(ALL_NODES);
      assertThat(testbed.responding()).as("draw %d", draw).isEqualTo(without(hit));
      assertThat(nodes(Testbed.takeBack(nemesis, fault, testbed.cluster()))).isEqualTo(hit);
      assertThat(testbed.responding()).as("draw %d, resumed", draw).isEqualTo(ALL_NODES);
    }
  }

  @Test
  void different_random_values_select_different_targets() throws Exception {
    var fault = kill(Targets.one());
    var nemesis = nemesis(fault);
    var hit = new HashSet<String>();
    for (long draw = 0; draw < 50; draw++) {
      hit.addAll(nodes(Testbed.inject(nemesis, fault, draw, testbed.cluster())));
      nemesis.heal(testbed.cluster());
    }
    assertThat(hit).isEqualTo(ALL_NODES);
  }

  @Test
  void the_leader_is_resolved_at_injection_time() throws Exception {
    var fault = pause(Targets.leader());
    var nemesis = nemesis(fault);
    assertThat(nodes(Testbed.inject(nemesis, fault, 0, testbed.cluster()))).containsExactly("n3");
    testbed.elect("n1");
    assertThat(nodes(Testbed.inject(nemesis, fault, 0, testbed.cluster()))).containsExactly("n1");
    assertThat(nodes(Testbed.takeBack(nemesis, fault, testbed.cluster())))
        .containsExactly("n1", "n3");
  }

  @Test
  void an_injection_without_a_leader_is_recorded_as_failed() throws Exception {
    testbed.elect("nobody");
    var fault = pause(Targets.leader());
    assertThat(Testbed.inject(nemesis(fault), fault, 0, testbed.cluster()))
        .isEqualTo(Map.of("nodes", List.of(), "failed", "no node matches 'leader'"));
    assertThat(testbed.responding()).isEqualTo(ALL_NODES);
  }

  @Test
  void a_fault_that_is_retried_under_the_same_id_is_healed_by_that_id() throws Exception {
    testbed.elect("nobody");
    var fault = pause(Targets.leader());
    var nemesis = nemesis(fault);
    assertThat(nodes(Testbed.inject(nemesis, fault, "#1", testbed.cluster()))).isEmpty();
    testbed.elect("n3");
    assertThat(nodes(Testbed.inject(nemesis, fault, "#1", testbed.cluster())))
        .containsExactly("n3");
    assertThat(nodes(Testbed.takeBack(nemesis, fault, "#1", testbed.cluster())))
        .containsExactly("n3");
    assertThat(testbed.responding()).isEqualTo(ALL_NODES);
  }

  @Test
  void dead_nodes_are_not_killed_again() throws Exception {
    var fault = kill(Targets.named("n1", "n2"));
    var nemesis = nemesis(fault);
    testbed.cluster().capability(Processes.class).orElseThrow().kill(testbed.node("n1"));
    assertThat(nodes(Testbed.inject(nemesis, fault, 0, testbed.cluster()))).containsExactly("n2");
    assertThat(Testbed.inject(nemesis, fault, 0, testbed.cluster()))
        .isEqualTo(
            Map.of(
                "nodes",
                List.of(),
                "failed",
                "no node matches 'n1,n2': n1, n2 are down",
                "down",
                List.of("n1", "n2")));
  }

  @Test
  void a_node_that_is_killed_while_it_is_paused_comes_back() throws Exception {
    var pause = pause(Targets.named("n4"));
    var kill = kill(Targets.named("n4"));
    var nemesis = nemesis(pause, kill);
    Testbed.inject(nemesis, pause, 0, testbed.cluster());
    Testbed.inject(nemesis, kill, 0, testbed.cluster());
    assertThat(testbed.alive()).doesNotContain("n4");
    nemesis.heal(testbed.cluster());
    assertThat(testbed.responding()).isEqualTo(ALL_NODES);
  }

  @Test
  void healing_tries_everything_though_one_part_fails_and_tries_that_again() throws Exception {
    var kill = kill(Targets.named("n1", "n2", "n3"));
    var pause = pause(Targets.named("n5"));
    var cut = partition(Shape.HALVES);
    var nemesis = nemesis(kill, pause, cut);
    var failing = new HashSet<>(Set.of("n1", "n2"));
    var stubborn = withProcesses(new Stubborn(testbed.cluster(), failing));
    for (Fault fault : List.of(cut, pause, kill)) {
      Testbed.inject(nemesis, fault, 0, stubborn);
    }
    assertThatThrownBy(() -> nemesis.heal(stubborn))
        .hasMessage("n2 does not start")
        .satisfies(thrown ->
            assertThat(thrown.getSuppressed())
                .singleElement()
                .extracting(Throwable::getMessage)
                .isEqualTo("n1 does not start"));
    assertThat(testbed.responding()).containsExactly("n3", "n4", "n5");
    failing.clear();
    nemesis.heal(stubborn);
    assertThat(testbed.responding()).isEqualTo(ALL_NODES);
    assertThat(testbed.deliveringLinks()).isEqualTo(Testbed.links());
  }

  @Test
  void a_fault_that_the_backend_cannot_inject_is_a_setup_failure_that_names_both() {
    assertRefused(
        partition(Shape.BRIDGE),
        Lacking.of(testbed.cluster(), Network.class),
        "the simulated backend cannot cut links");
    assertRefused(
        kill(Targets.one()),
        Lacking.of(testbed.cluster(), Processes.class),
        "the simulated backend cannot kill nodes");
    assertRefused(
        pause(Targets.one()),
        Lacking.of(testbed.cluster(), Processes.class),
        "the simulated backend cannot pause nodes");
    assertRefused(
        pause(Targets.leader()),
        Lacking.of(testbed.cluster(), Leadership.class),
        "the simulated backend does not know how to find it: add .leader(...)");
  }

  @Test
  void an_unknown_node_is_a_setup_failure_that_names_it() {
    assertRefused(
        kill(Targets.named("n2", "n9")),
        testbed.cluster(),
        "a fault targets unknown node n9; the nodes are [n1, n2, n3, n4, n5]");
    assertRefused(
        partition(Shape.oneOf(Shape.pair("n1", "n2"), Shape.pair("n2", "n9"))),
        testbed.cluster(),
        "a fault targets the links of unknown node n9; the valid names are [n1, n2, n3, n4, n5,"
            + " clients]");
  }

  @Test
  void capabilities_that_a_plan_does_not_use_are_not_required() {
    nemesis(kill(Targets.one())).requireSupport(Lacking.of(testbed.cluster(), Network.class));
    nemesis(partition(Shape.BRIDGE)).requireSupport(Lacking.of(testbed.cluster(), Processes.class));
    Plan.calm().nemesis().requireSupport(Lacking.of(testbed.cluster(), Processes.class));
  }

  @Test
  void a_nemesis_handles_only_the_functions_of_its_faults() {
    var nemesis = nemesis(kill(Targets.one()), partition(Shape.HALVES));
    assertThat(nemesis.fs())
        .filteredOn(f -> !EventCodec.isMark(f))
        .containsExactlyInAnyOrder("kill", "restart", "partition", "heal-partition");
    assertThatThrownBy(() -> nemesis.invoke(Op.invoke("pause"), testbed.cluster()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("unknown nemesis operation pause");
  }

  private void assertRefused(Fault fault, Cluster cluster, String sentence) {
    assertThatThrownBy(() -> nemesis(fault).requireSupport(cluster))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining(sentence);
  }

  private static Nemesis nemesis(Fault... faults) {
    var plans = new Plan[faults.length];
    for (int i = 0; i < faults.length; i++) {
      plans[i] = faults[i].every(ofSeconds(5));
    }
    return Plan.together(plans).nemesis();
  }

  private static Set<String> nodes(Object done) {
    var nodes = new TreeSet<String>();
    assertThat(done).isInstanceOf(Map.class);
    ((List<?>) ((Map<?, ?>) done).get("nodes")).forEach(name -> nodes.add((String) name));
    return nodes;
  }

  private static Set<String> without(Set<String> names) {
    var others = new TreeSet<>(ALL_NODES);
    others.removeAll(names);
    return others;
  }

  private Cluster withProcesses(Processes processes) {
    return new Lacking(testbed.cluster(), Map.of(Processes.class, Optional.of(processes)));
  }

  /** A process capability that fails to start the named nodes. */
  private record Stubborn(Cluster cluster, Set<String> names) implements Processes {
    private Processes real() {
      return cluster.capability(Processes.class).orElseThrow();
    }

    @Override
    public void kill(Node node) {
      real().kill(node);
    }

    @Override
    public void start(Node node) {
      if (names.contains(node.name())) {
        throw new IllegalStateException(node.name() + " does not start");
      }
      real().start(node);
    }

    @Override
    public void pause(Node node) {
      real().pause(node);
    }

    @Override
    public void resume(Node node) {
      real().resume(node);
    }

    @Override
    public boolean alive(Node node) {
      return real().alive(node);
    }
  }
}
