package dev.ordeal.systems.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.world.World;
import dev.ordeal.systems.world.WorldClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fixture that runs a five-node leader election and observes which nodes lead. */
final class Voters {
  static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final World world;

  Voters(long seed, String system) {
    world = new World(seed, NODES.size(), Systems.named(system, Map.of()));
  }

  World world() {
    return world;
  }

  /** Returns the nodes that currently consider themselves leader. */
  List<String> leaders() {
    return reigning().map(ElectionNode::leader).toList();
  }

  /** Returns the running nodes that consider themselves leader. */
  Stream<ElectionNode> reigning() {
    return world.programs().stream().map(ElectionNode.class::cast).filter(ElectionNode::leads);
  }

  /** Runs the simulation and asserts after every event that at most one node leads. */
  void leadOneByOne(Duration time) {
    world.watch(() -> assertThat(leaders()).as("leaders at %d ms", now()).hasSizeLessThan(2));
    world.run(time);
  }

  private long now() {
    return world.now() / 1_000_000;
  }

  /** Waits until a node leads, and returns its name. */
  String awaitLeader() {
    long end = world.now() + PATIENCE.toNanos();
    while (leaders().isEmpty() && world.now() < end) {
      world.run(MOMENT);
    }
    assertThat(leaders()).hasSize(1);
    return leaders().get(0);
  }

  /** Queries a node for the current leader. */
  Map<String, @Nullable Object> ask(String node) {
    var client = new WorldClient(world, "client-" + world.now(), node, PATIENCE) {};
    return client.ask("type", "leader");
  }

  /** Returns the term in which the given node leads. */
  long term(String leader) {
    Map<String, @Nullable Object> answer = ask(leader);
    assertThat(answer).containsEntry("leader", leader);
    return Bodies.number(answer, "term");
  }

  /** Partitions the given nodes from the rest. */
  void cutOff(List<String> some) {
    for (String one : some) {
      for (String other : NODES) {
        if (!some.contains(other)) {
          world.cut(one, other);
          world.cut(other, one);
        }
      }
    }
  }
}
