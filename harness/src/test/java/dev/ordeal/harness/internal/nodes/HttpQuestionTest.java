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
    answer("/health", 200, "UP");
    answer("/login", 302, "");
    answer("/", 404, "{\"status\":404,\n \"error\":\"Not Found\"}");
    server.start();
  }

  @AfterEach
  void end() {
    server.stop(0);
  }

  private void answer(String path, int status, String body) {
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
  private static String ask(String path, InetSocketAddress address) {
    var question = new ReadyQuestion(new At(address), new HttpQuestion(path));
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    return question.saysYes(deadline, () -> false) ? "ready" : question.no();
  }

  @Test
  void a_node_that_serves_the_path_is_ready() {
    assertThat(ask("/health", server.getAddress())).isEqualTo("ready");
    assertThat(ask("/login", server.getAddress())).isEqualTo("ready");
  }

  @Test
  void a_node_that_answers_404_to_everything_is_told_with_its_answer() {
    assertThat(ask("/actuator/health", server.getAddress()))
        .isEqualTo(
            "GET /actuator/health returned status 404: {\"status\":404, \"error\":\"Not Found\"}");
  }

  @Test
  void a_node_that_does_not_answer_is_told() throws IOException {
    InetSocketAddress nobody;
    try (var closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      nobody = (InetSocketAddress) closed.getLocalSocketAddress();
    }
    assertThat(ask("/health", nobody)).startsWith("GET /health received no response: ");
  }

  @Test
  void what_is_no_path_is_refused() {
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
