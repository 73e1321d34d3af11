package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.sockets.ProxiedLinks;
import dev.ordeal.harness.internal.supervision.LinkMonitor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class UndeclaredHttpTest {
  private static final String REQUEST = "GET / HTTP/1.1\r\nHost: a\r\n\r";
  private static final String TLS_RECORD = "\u0016\u0003\u0001\u0000\u0001";

  @TempDir private Path folder;

  @Test
  void the_links_report_http_and_tls_to_services_that_do_not_declare_it() throws IOException {
    try (var server = new Caller("server", "127.0.0.1", 0)) {
      var stack =
          Stack.of(
              Service.running("plain", server::address),
              Service.running("web", server::address),
              Service.running("tls", server::address),
              Service.running("declared", server::address).http());
      try (var cluster = Callers.open(stack, folder)) {
        Map.of("plain", "name", "web", REQUEST, "tls", TLS_RECORD, "declared", REQUEST)
            .forEach((node, request) -> Callers.request(cluster, node, request));

        assertThat(
                cluster
                    .capability(LinkMonitor.Source.class)
                    .map(ProxiedLinks.class::cast)
                    .orElseThrow()
                    .undeclaredHttp())
            .isEqualTo(Map.of("web", "http", "tls", "https"));
      }
    }
  }
}
