package dev.ordeal.harness.internal.containers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Ports.Binding;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class ContainerSocketsTest {
  @Test
  void a_port_that_is_published_for_ipv6_claims_no_ipv4_address() {
    assertThat(ContainerSockets.published(Binding.bindIpAndPort("::", 32786), "127.0.0.1"))
        .containsExactly(new InetSocketAddress("::1", 32786));
    assertThat(ContainerSockets.published(Binding.bindIpAndPort("0.0.0.0", 32787), "127.0.0.1"))
        .contains(new InetSocketAddress("127.0.0.1", 32787));
  }
}
