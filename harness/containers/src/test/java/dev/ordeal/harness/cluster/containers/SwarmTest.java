package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.EngineApi;
import dev.ordeal.harness.internal.containers.swarm.Machine;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how nodes are assigned to the machines of a swarm. */
class SwarmTest {
  private static final List<String> NODES =
      IntStream.rangeClosed(1, 5).mapToObj(i -> "n" + i).toList();
  private static final List<Machine> MACHINES =
      List.of(machine("a", "1"), machine("b", "1"), machine("c", "2"));

  private static Machine machine(String name, String rack) {
    var unused =
        (DockerClient)
            Proxy.newProxyInstance(
                SwarmTest.class.getClassLoader(),
                new Class<?>[] {DockerClient.class},
                (proxy, method, arguments) -> {
                  throw new UnsupportedOperationException(method.toString());
                });
    var engine = new Engine(unused, new EngineApi(URI.create("unix:///" + name), null), "");
    return new Machine(name, engine, name, Map.of("node.hostname", name, "node.labels.rack", rack));
  }

  @Test
  void mixed_architectures_are_rejected_with_the_choices() {
    var other =
        new Machine("d", MACHINES.get(0).engine(), "d", Map.of("node.platform.arch", "arm"));
    assertThatThrownBy(
            () -> Swarm.of("a").placement().place(NODES, List.of(MACHINES.get(0), other)))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("different architectures, [, arm]")
        .hasMessageContaining(".where(\"node.platform.arch == arm\")");
  }

  private static List<String> places(Swarm swarm, List<String> nodes) {
    return swarm.placement().place(nodes, MACHINES).values().stream().map(Machine::name).toList();
  }

  @Test
  void machines_take_nodes_in_turn() {
    assertThat(places(Swarm.of("a"), NODES)).containsExactly("a", "b", "c", "a", "b");
  }

  @Test
  void a_drained_machine_takes_none() {
    var drained =
        new Machine("m", MACHINES.get(0).engine(), "m", Map.of("node.availability", "drain"));
    assertThat(Swarm.of("m").placement().place(NODES, List.of(drained, MACHINES.get(1))).values())
        .containsOnly(MACHINES.get(1));
    assertThatThrownBy(() -> Swarm.of("m").placement().place(NODES, List.of(drained)))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("eligible for n1 (node.availability == active) among m");
  }

  @Test
  void constraints_hold_for_all_or_for_some() {
    var swarm = Swarm.of("a").where("node.labels.rack==1").where("node.hostname != a", "n1", "n2");
    assertThat(places(swarm, NODES)).containsExactly("b", "b", "a", "a", "a");
  }

  @Test
  void a_node_that_cannot_be_placed_is_rejected_with_its_constraints() {
    assertThat(places(Swarm.of("a").apart(), NODES.subList(0, 3))).containsExactly("a", "b", "c");
    assertThatThrownBy(() -> places(Swarm.of("a").apart(), NODES))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("eligible for n4 (at most one node per machine) among a, b, c");
    assertThatThrownBy(() -> places(Swarm.of("a").where("node.labels.rack == 3"), NODES))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("eligible for n1 (node.labels.rack == 3) among a, b, c");
  }

  @Test
  void a_malformed_constraint_is_rejected_with_an_example() {
    assertThatThrownBy(() -> Swarm.of("a").where("rack 3"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("node.labels.rack == a");
  }
}
