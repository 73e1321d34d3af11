package dev.ordeal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class PeersTest {
  private final Peers peers = new Peers(List.of("db", "db", "5432", "broker", "kafka1", "0"));

  private String peer(String host, int port) throws IOException {
    try (var unconnected = new Socket()) {
      var address = InetSocketAddress.createUnresolved(host, port);
      return Objects.requireNonNull(peers.of(unconnected, address)).peer();
    }
  }

  @Test
  void a_route_with_port_0_covers_its_host_even_at_the_port_of_another_service()
      throws IOException {
    assertThat(peer("kafka1", 29_092)).isEqualTo("broker");
    assertThat(peer("kafka1", 5432)).isEqualTo("broker");
    assertThat(peer("db", 5432)).isEqualTo("db");
    assertThat(peer("elsewhere", 29_092)).isEqualTo("others");
  }
}
