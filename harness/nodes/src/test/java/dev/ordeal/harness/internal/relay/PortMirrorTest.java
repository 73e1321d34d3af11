package dev.ordeal.harness.internal.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "uses loopback addresses other than 127.0.0.1")
class PortMirrorTest {
  /** The test's socket is only bound to all addresses. It does not listen. */
  @Test
  void a_port_that_is_taken_on_all_addresses_is_reported() throws IOException {
    try (var other = new Socket();
        var mirror = new PortMirror()) {
      other.bind(new InetSocketAddress(0));
      assertThat(mirror.ending()).isEmpty();

      mirror.mirror("127.19.0.10", Set.of(other.getLocalPort()));

      assertThat(mirror.ending()).get().asString().contains("port " + other.getLocalPort());
    }
  }
}
