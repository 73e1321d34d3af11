package dev.ordeal.harness.internal.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.toxiproxy.ToxiproxyServer;
import dev.ordeal.toxiproxy.internal.access.Secret;
import dev.ordeal.toxiproxy.internal.http.HttpServer;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the API of a trial's proxy server obeys only the holder of the secret. */
class ControlAddressTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String HOST = "127.0.0.1";

  private final Secret secret = Secret.random();

  @Test
  void ordeals_server_requires_the_secret() throws IOException {
    try (var server = ToxiproxyServer.builder().secretDigest(secret.digest()).start()) {
      assertOnlySecretControls(server, new HostPort(HOST, server.port()));
    }
  }

  @Test
  void an_open_server_is_guarded_by_another() throws IOException {
    try (var server = ToxiproxyServer.builder().start();
        var guard =
            HttpServer.guard(new InetSocketAddress(HOST, 0), server.address(), secret.digest())) {
      assertOnlySecretControls(server, new HostPort(HOST, guard.address().getPort()));
    }
  }

  private void assertOnlySecretControls(ToxiproxyServer server, HostPort at) throws IOException {
    var own = ControlAddress.guarded(at, secret);
    try (var control = new ControlApi(own, TIMEOUT)) {
      var proxy = control.client().createProxy("n1->n2", HOST + ":0", at.toString());
      proxy.toxics().latency("slow", ToxicDirection.UPSTREAM, 5);
      assertThat(proxy.toxics().getAll()).hasSize(1);
    }
    assertThatThrownBy(() -> new OrdealApi(own, TIMEOUT).get("/proxies/none"))
        .hasMessageStartingWith("/proxies/none responded with status 404");

    for (var other :
        List.of(new ControlAddress(at, ""), ControlAddress.guarded(at, Secret.random()))) {
      try (var control = new ControlApi(other, TIMEOUT)) {
        assertThatThrownBy(control.client()::reset).hasMessageContaining("403");
      }
      assertThatThrownBy(() -> new OrdealApi(other, TIMEOUT).delete("/proxies/n1-%3En2"))
          .hasMessageContaining("403");
    }
    assertThat(server.proxies()).hasSize(1);
  }
}
