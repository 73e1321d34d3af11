package dev.ordeal.systems.sample;

import static dev.ordeal.nemesis.Fault.partition;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.systems.RealNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the system of {@link ProxyBypassTest} with nodes that have their own IP addresses, in
 * network namespaces and in containers.
 */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class ProxyBypassTrial {

  @Test
  void nodes_with_addresses_of_their_own_are_cut_off_though_they_go_past_proxies(Trial trial) {
    var nodes = ProxyBypassTest.nodes(Set.of("n2", "n3")).packets();
    RealNodes.assertValid(ProxyBypassTest.partitioned(trial, partition(Shape.HALVES)).on(nodes));
  }

  @Test
  @RequiresContainers
  void containers_that_bypass_their_links_by_name_are_reported(Trial trial) {
    var byName =
        ContainerBackend.of(3, JavaImage.holding(MyRegisterNode.class))
            .command(place -> {
              var command = new ArrayList<>(List.of(MyRegisterNode.class.getName()));
              command.addAll(
                  ProxyBypassTest.arguments(place, Set.of("n3"), "n1:" + place.listen().port()));
              return command;
            });
    var slow = ProxyBypassTest.partitioned(trial, Fault.slow(Shape.EVERYBODY, ofMillis(100)));
    assertThat(ProxyBypassTest.message(slow.on(byName)))
        .containsPattern("Direct connections bypassed .* n3 to port \\d+ of n1");
  }
}
