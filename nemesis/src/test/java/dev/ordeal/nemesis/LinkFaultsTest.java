package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.links.TcpProbes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the network faults on simulated nodes: their effects, their confirmation by probes, and how
 * they are healed.
 */
class LinkFaultsTest extends SimulatedFaults {
  private static final Duration LATE = Duration.ofMillis(120);

  static Stream<Fault> kinds() {
    return Stream.of(
        Fault.partition(Shape.HALVES),
        Fault.slow(Shape.HALVES, LATE),
        Fault.slow(Shape.HALVES, LATE, Duration.ofMillis(20)),
        Fault.slow(Shape.HALVES, LATE, LATE),
        Fault.limitBandwidth(Shape.HALVES, 1_000),
        Fault.reset(Shape.HALVES));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void every_disturbance_is_confirmed(Fault fault) throws Exception {
    assertThat(inject(fault, testbed.cluster())).containsEntry("bit", true);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void a_disturbance_without_effect_is_not_confirmed(Fault fault) throws Exception {
    var noOp =
        new Lacking(testbed.cluster(), Map.of(Network.class, Optional.of(new NoOpNetwork())));
    assertThat(inject(fault, noOp)).containsEntry("bit", false);
  }

  @ParameterizedTest
  @MethodSource("dev.ordeal.nemesis.ShapeParser#constants")
  void every_shape_is_confirmed(Shape shape) throws Exception {
    assertThat(inject(Fault.slow(shape, LATE), testbed.cluster())).containsEntry("bit", true);
  }

  @Test
  void partitioned_clients_get_no_response_while_nodes_still_communicate() throws Exception {
    var fault = Fault.partition(Shape.CLIENTS);
    var nemesis = fault.every(Duration.ofSeconds(5)).nemesis();
    Testbed.inject(nemesis, fault, 3, testbed.cluster());
    assertThat(testbed.responding()).hasSize(3);
    assertThat(testbed.deliveringLinks()).isEqualTo(Testbed.links());
    Testbed.takeBack(nemesis, fault, testbed.cluster());
    assertThat(testbed.responding()).isEqualTo(new TreeSet<>(Testbed.NAMES));
  }

  @Test
  void a_pair_by_name_loses_its_two_links_and_no_other() throws Exception {
    var fault = Fault.partition(Shape.pair("n2", "n5"));
    Testbed.inject(fault.every(Duration.ofSeconds(5)).nemesis(), fault, 3, testbed.cluster());
    var open = testbed.deliveringLinks();
    assertThat(Testbed.links().stream().filter(link -> !open.contains(link)))
        .containsExactlyInAnyOrder(new Link("n2", "n5"), new Link("n5", "n2"));
  }

  @Test
  void two_partitions_that_overlap_are_healed_each_alone() throws Exception {
    var one = Fault.partition(Shape.pair("n1", "n2"));
    var other = Fault.partition(Shape.pair("n1", "n3"));
    var nemesis =
        Plan.together(one.every(Duration.ofSeconds(5)), other.every(Duration.ofSeconds(5)))
            .nemesis();
    Testbed.inject(nemesis, one, "a", testbed.cluster());
    Testbed.inject(nemesis, other, "b", testbed.cluster());
    Testbed.takeBack(nemesis, one, "a", testbed.cluster());
    assertThat(testbed.deliveringLinks())
        .contains(new Link("n1", "n2"))
        .doesNotContain(new Link("n1", "n3"));
    Testbed.takeBack(nemesis, other, "b", testbed.cluster());
    assertThat(testbed.deliveringLinks()).isEqualTo(Testbed.links());
  }

  @Test
  void an_invalid_shape_or_bandwidth_is_rejected_with_the_valid_values() {
    assertThatThrownBy(() -> Shape.of("star"))
        .hasMessageContaining("star")
        .hasMessageContaining("majorities-ring");
    assertThatThrownBy(() -> Fault.limitBandwidth(Shape.HALVES, 0))
        .hasMessageContaining("at least 1");
  }

  /**
   * Returns each fault with the expected error text for probes that send no bytes. The text is
   * empty if such probes can confirm the fault.
   */
  static Stream<Arguments> withoutBytes() {
    return Stream.of(
        arguments(Fault.partition(Shape.HALVES), "cut links"),
        arguments(Fault.partition(Shape.CLIENTS, Cut.BLACKHOLE), "cut links"),
        arguments(Fault.partition(Shape.HALVES, Cut.REFUSE), ""),
        arguments(Fault.slow(Shape.HALVES, LATE), "add latency to links"),
        arguments(Fault.limitBandwidth(Shape.HALVES, 1_000), "limit the bandwidth of links"),
        arguments(Fault.reset(Shape.HALVES), ""));
  }

  @ParameterizedTest
  @MethodSource("withoutBytes")
  void a_fault_that_no_probe_can_detect_is_rejected_before_the_run(Fault fault, String what) {
    var probes =
        new TcpProbes(
            Question.none(), link -> Optional.empty(), node -> new HostPort("127.0.0.1", 1));
    var cluster = new Lacking(testbed.cluster(), Map.of(Probes.class, Optional.of(probes)));
    // A supported fault of the same kind in the plan must not hide the error.
    var nemesis =
        Plan.together(
                Fault.partition(Shape.BRIDGE, Cut.REFUSE).every(Duration.ofSeconds(5)),
                fault.every(Duration.ofSeconds(5)))
            .nemesis();
    if (what.isEmpty()) {
      nemesis.requireSupport(cluster);
      return;
    }
    assertThatThrownBy(() -> nemesis.requireSupport(cluster))
        .isInstanceOf(SetupFailure.class)
        .hasMessageStartingWith(
            "the simulated backend cannot " + what + " and confirm the effect: ")
        .hasMessageContaining("Question.none()")
        .hasMessageContaining(".probe(Question.saying(...).answered(...))");
  }

  private static Map<String, Object> inject(Fault seen, Cluster cluster) throws Exception {
    var fault = seen.withoutTraffic();
    var nemesis = fault.every(Duration.ofSeconds(5)).nemesis();
    nemesis.requireSupport(cluster);
    var reported = new HashMap<String, Object>();
    ((Map<?, ?>) Testbed.inject(nemesis, fault, 1, cluster))
        .forEach((key, value) -> reported.put(String.valueOf(key), value));
    return reported;
  }

  /** A network that ignores all faults. */
  private record NoOpNetwork() implements Network {
    @Override
    public Imposed impose(Set<Link> links, Disturbance disturbance) {
      return () -> {};
    }

    @Override
    public void heal() {}
  }
}
