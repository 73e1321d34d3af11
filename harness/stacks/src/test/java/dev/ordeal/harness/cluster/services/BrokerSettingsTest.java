package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.NodePlace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the settings of the built-in Kafka broker. */
class BrokerSettingsTest {
  private static NodePlace.Port port(int own, int ofPeer) {
    return new NodePlace.Port(
        new HostPort("127.0.0.1", own),
        new TreeMap<>(Map.of("kafka-2", new HostPort("127.0.0.1", ofPeer))));
  }

  /** At its listen address, a broker's calls to itself cannot be told from a peer's bypass. */
  @Test
  void a_broker_calls_its_own_controller_at_the_advertised_address() {
    var main = port(1, 2);
    var ports = new TreeMap<>(Map.of("controller", port(3, 4)));
    var advertised =
        List.of(
            new NodePlace.Endpoint("kafka", "kafka-1", "", new HostPort("127.0.0.1", 5)),
            new NodePlace.Endpoint("kafka", "kafka-1", "controller", new HostPort("127.0.0.1", 6)));
    var place =
        new NodePlace(
            "kafka-1",
            main.listen(),
            main.peers(),
            "data",
            ports,
            List.of(),
            advertised,
            Optional.empty());

    assertThat(LocalServers.brokerSettings(place, false).lines())
        .contains("controller.quorum.voters=1@127.0.0.1:6,2@127.0.0.1:4");
  }
}
