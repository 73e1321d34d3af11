package dev.ordeal.harness.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpQuestionTest {
  private HttpServer server;

  @BeforeEach
  void serve() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    respond("/health", 200, "UP");
    respond("/login", 302, "");
    respond("/", 404, "{\"status\":404,\n \"error\":\"Not Found\"}");
    server.start();
  }

  @AfterEach
  void end() {
    server.stop(0);
  }

  private void respond(String path, int status, String body) {
    var bytes = body.getBytes(StandardCharsets.UTF_8);
    server.createContext(
        path,
        exchange -> {
          exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
  }

  /**
   * Returns "ready" if the node at this address is ready, and otherwise the reason why it is not.
   */
  private static String request(String path, InetSocketAddress address) {
    var question = new ReadyQuestion(new At(address), new HttpQuestion(path));
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    return question.passes(deadline, () -> false) ? "ready" : question.no();
  }

  @Test
  void a_node_that_serves_the_path_is_ready() {
    assertThat(request("/health", server.getAddress())).isEqualTo("ready");
    assertThat(request("/login", server.getAddress())).isEqualTo("ready");
  }

  @Test
  void a_node_that_always_returns_404_is_reported_with_its_response() {
    assertThat(request("/actuator/health", server.getAddress()))
        .isEqualTo(
            "GET /actuator/health returned status 404: {\"status\":404, \"error\":\"Not Found\"}");
  }

  @Test
  void an_unresponsive_node_is_reported() throws IOException {
    InetSocketAddress closedPort;
    try (var closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      closedPort = (InetSocketAddress) closed.getLocalSocketAddress();
    }
    assertThat(request("/health", closedPort)).startsWith("GET /health received no response: ");
  }

  @Test
  void a_malformed_path_is_rejected() {
    assertThatThrownBy(() -> new HttpQuestion("health"))
        .hasMessageContaining(
            "path must begin with a slash and contain no spaces, as in /health, but was 'health'")
        .hasMessageContaining("/health");
  }

  private record At(InetSocketAddress address) implements Node {
    @Override
    public String name() {
      return "n1";
    }

    @Override
    public Rpc rpc() {
      throw new UnsupportedOperationException();
    }
  }
}
