package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingCluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShapeTest {
  private static final List<String> FIVE = List.of("n1", "n2", "n3", "n4", "n5");

  @Test
  void halves_part_two_from_three_both_ways() {
    assertThat(drawn(Shape.HALVES, FIVE, 1))
        .isEqualTo(Grudge.between(List.of(List.of("n1", "n2"), List.of("n3", "n4", "n5"))));
  }

  @Test
  void an_isolated_node_neither_receives_nor_sends() {
    for (int seed = 0; seed < 50; seed++) {
      var links = drawn(Shape.ISOLATE_ONE, FIVE, seed).links();
      assertThat(links).as("seed %d", seed).hasSize(8);
      var alone = isolated(links);
      assertThat(alone).as("seed %d", seed).hasSize(1);
    }
  }

  @Test
  void one_way_cuts_only_the_outgoing_links_of_one_node() {
    for (int seed = 0; seed < 50; seed++) {
      var links = drawn(Shape.ONE_WAY, FIVE, seed).links();
      assertThat(links).as("seed %d", seed).hasSize(4);
      assertThat(links.stream().map(Grudge.Link::from).distinct()).hasSize(1);
    }
  }

  @Test
  void a_bridge_is_the_only_node_connected_to_all_others() {
    for (int seed = 0; seed < 50; seed++) {
      var links = drawn(Shape.BRIDGE, FIVE, seed).links();
      var whole = new TreeSet<>(FIVE);
      links.forEach(link -> whole.removeAll(Set.of(link.from(), link.to())));
      assertThat(whole).as("seed %d", seed).hasSize(1);
      assertThat(links).hasSize(8);
    }
  }

  @Test
  void on_a_majorities_ring_each_node_sees_a_different_majority() {
    for (int size = 3; size <= 9; size++) {
      var nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
      for (int seed = 0; seed < 20; seed++) {
        var grudge = drawn(Shape.MAJORITIES_RING, nodes, seed);
        var visible = new HashSet<Set<String>>();
        for (String node : nodes) {
          var reachable = new TreeSet<>(nodes);
          reachable.removeAll(grudge.deaf().get(node));
          assertThat(reachable.size())
              .as("%d nodes", size)
              .isGreaterThan(size / 2)
              .isLessThan(size);
          visible.add(reachable);
        }
        assertThat(visible).as("%d nodes, seed %d", size, seed).hasSize(size);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("dev.ordeal.nemesis.ShapeParser#constants")
  void the_same_draw_gives_the_same_grudge(Shape shape) {
    assertThat(drawn(shape, FIVE, 7)).isEqualTo(drawn(shape, FIVE, 7));
  }

  @ParameterizedTest
  @EnumSource
  void every_pattern_is_a_constant_that_parses_to_itself(ShapePattern pattern)
      throws ReflectiveOperationException {
    var constant = (Shape) Shape.class.getField(pattern.name()).get(null);
    assertThat(Shape.of(constant.word())).isSameAs(constant).isEqualTo(new DrawnShape(pattern));
  }

  @Test
  void one_of_several_shapes_is_chosen_at_random_each_time() {
    Shape links = Shape.oneOf(Shape.pair("n1", "n2"), Shape.pair("n2", "n3"));
    var drawn = new HashSet<Grudge>();
    for (int seed = 0; seed < 50; seed++) {
      drawn.add(drawn(links, FIVE, seed));
    }
    assertThat(drawn)
        .containsExactlyInAnyOrder(
            Grudge.between(List.of(List.of("n1"), List.of("n2"))),
            Grudge.between(List.of(List.of("n2"), List.of("n3"))));
  }

  @Test
  void a_choice_of_shapes_is_parsed_from_its_text() {
    Shape pair = Shape.pair("n1", "n2");
    Shape some = Shape.oneOf(pair, Shape.oneOf(Shape.apart("n3"), Shape.HALVES));
    assertThat(some.word()).isEqualTo("n1|n2,n3|rest,halves");
    assertThat(Shape.of(some.word())).isEqualTo(some);
    assertThat(Shape.oneOf(pair)).isEqualTo(pair);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a+b", "a&b", "a->b", "bridge&a", "a&clients"})
  void the_name_of_a_node_wins_over_the_syntax_of_shapes(String name) {
    var nodes = List.of("a", "b", name);
    var cluster = named(nodes);
    var pair = Grudge.between(List.of(List.of(name), List.of("b")));
    var apart = Grudge.between(List.of(List.of(name), List.of("a", "b")));
    Map.of(Shape.pair(name, "b"), pair, Shape.pair("b", name), pair, Shape.apart(name), apart)
        .forEach((shape, links) -> {
          assertThat(shape.named()).contains(name);
          assertThat(drawn(shape, nodes, 0)).isEqualTo(links);
          Plan plan = Fault.partition(shape).every(Duration.ofSeconds(1));
          assertThat(Plan.parse(plan.text())).isEqualTo(plan);
          plan.nemesis().requireSupport(cluster);
          assertThat(
                  ShapeParser.parse(shape.word(), cluster).grudge(cluster, new SplittableRandom(0)))
              .isEqualTo(links);
        });
  }

  @Test
  void a_node_is_also_apart_from_a_node_named_rest() {
    assertThat(drawn(Shape.apart("a"), List.of("a", "b", "rest"), 0))
        .isEqualTo(Grudge.between(List.of(List.of("a"), List.of("b", "rest"))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "halves",
        "everybody",
        "bridge",
        "n1+n2|rest",
        "n1|n2,n2|n3",
        "n1|n2&n3->n4",
        "n1|n2&one-way"
      })
  void a_shape_states_whether_it_is_random(String word) {
    Shape shape = Shape.of(word);
    long outcomes =
        IntStream.range(0, 20).mapToObj(seed -> drawn(shape, FIVE, seed)).distinct().count();
    assertThat(shape.isRandom()).isEqualTo(outcomes > 1);
  }

  private record Named(String name) implements Node {
    @Override
    public InetSocketAddress address() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Rpc rpc() {
      throw new UnsupportedOperationException();
    }
  }

  private static final class Idle implements SimulatedNode {
    @Override
    public void start(SimulatedHost host) {}

    @Override
    public void receive(String from, Map<String, @Nullable Object> body) {}
  }

  private static Cluster named(List<String> names) {
    var backend = SimulatedBackend.of(names.size(), name -> new Idle());
    return new ForwardingCluster(backend.open(Site.withoutFiles(1))) {
      @Override
      public List<Node> nodes() {
        return names.stream().<Node>map(Named::new).toList();
      }
    };
  }

  private static Grudge drawn(Shape shape, List<String> nodes, long seed) {
    return shape.grudge(nodes, new SplittableRandom(seed));
  }

  private static Set<String> isolated(Set<Grudge.Link> links) {
    var isolated = new TreeSet<>(FIVE);
    isolated.removeIf(node ->
        links.stream().filter(l -> l.from().equals(node) || l.to().equals(node)).count() != 8);
    return isolated;
  }
}
