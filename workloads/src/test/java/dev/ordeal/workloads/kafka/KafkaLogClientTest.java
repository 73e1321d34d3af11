package dev.ordeal.workloads.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which settings Kafka's clients accept. That needs no broker that responds. */
@Tag("ci")
class KafkaLogClientTest {
  @AutoClose private final ServerSocket broker;

  KafkaLogClientTest() throws IOException {
    broker = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  }

  private KafkaLogClient client(Map<String, Object> producer, Map<String, Object> consumer) {
    var address = new HostPort(broker.getInetAddress().getHostAddress(), broker.getLocalPort());
    return new KafkaLogClient(address, "test-", producer, consumer);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer", "CONSUMER"})
  void a_member_can_use_either_group_protocol(String protocol) {
    try (var client = client(Map.of(), Map.of("group.protocol", protocol))) {
      client.subscribe(List.of("k0"));

      assertThat(client.poll()).isEmpty();
    }
  }

  @Test
  void a_rejected_setting_aborts_the_trial() {
    try (var client = client(Map.of("acks", "most"), Map.of("isolation.level", "serial"))) {
      assertThatThrownBy(() -> client.send("k0", 1))
          .isInstanceOf(ClientContractException.class)
          .hasMessageContainingAll("acks", "KafkaLogs.producer");
      assertThatThrownBy(() -> client.subscribe(List.of("k0")))
          .isInstanceOf(ClientContractException.class)
          .hasMessageContainingAll("isolation.level", "KafkaLogs.consumer");
    }
  }
}
