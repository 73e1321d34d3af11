package dev.ordeal.harness.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RpcClientTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private LineServer server;

  @BeforeEach
  void open() throws IOException {
    server = new LineServer();
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @Test
  void a_request_has_the_function_the_fields_of_the_value_and_the_caller() throws Exception {
    server.respond(request -> Map.of("type", "write_ok"));

    completionOf(Op.invoke("write", Map.of("token", 3L)), RpcClient.connector(LONG));

    assertThat(receivedRequest())
        .isEqualTo(Map.of("type", "write", "owner", "p4", "token", 3L, "msg_id", 1L));
  }

  @Test
  void a_value_without_fields_is_the_field_value() throws Exception {
    server.respond(request -> Map.of("type", "add_ok"));

    completionOf(Op.invoke("add", 5L), RpcClient.connector(LONG));

    assertThat(receivedRequest())
        .isEqualTo(Map.of("type", "add", "owner", "p4", "value", 5L, "msg_id", 1L));
  }

  @Test
  void the_output_is_taken_from_the_response() throws Exception {
    server.respond(request -> Map.of("type", "read_ok", "msg_id", 9, "value", 7));

    Op response = completionOf(Op.invoke("read"), RpcClient.connector(LONG));

    assertThat(response.type()).isEqualTo(Op.Type.OK);
    assertThat(response.value()).isEqualTo(Map.of("value", 7L));
  }

  @Test
  void an_empty_response_keeps_the_value() throws Exception {
    server.respond(request -> Map.of("type", "write_ok"));

    Op response = completionOf(Op.invoke("write", 7L), RpcClient.connector(LONG));

    assertThat(response.value()).isEqualTo(7L);
  }

  @Test
  void a_custom_message_format_defines_requests_and_results() throws Exception {
    server.respond(request -> Map.of("type", "done", "version", 12));

    Op response = completionOf(Op.invoke("add", "book"), RpcClient.connector(LONG, new Shelf()));

    assertThat(receivedRequest()).isEqualTo(Map.of("type", "put", "item", "book", "msg_id", 1L));
    assertThat(response.value()).isEqualTo(12L);
  }

  @Test
  void an_error_keeps_its_meaning_in_any_message_format() {
    server.respond(request -> Map.of("type", "error", "code", 22, "text", "the shelf is full"));

    var connector = RpcClient.connector(LONG, new Shelf());
    assertThatThrownBy(() -> completionOf(Op.invoke("add", "book"), connector))
        .isInstanceOfSatisfying(
            RpcException.class, refusal -> assertThat(refusal.definite()).isTrue())
        .hasMessageContaining("the shelf is full");
  }

  private Op completionOf(Op op, Client.Connector connector) throws Exception {
    try (var client = connector.connect(new Served(server.address()))) {
      return client.invoke(op.withProcess(4));
    }
  }

  private Object receivedRequest() throws InterruptedException {
    return server.messages().take().get("body");
  }

  /** A custom message format, for a system that stores items on a shelf. */
  private static final class Shelf implements Wording {
    @Override
    public Map<String, Object> request(Op op) {
      return Map.of("type", "put", "item", op.value());
    }

    @Override
    public Object output(Op op, Map<String, Object> response) {
      return response.get("version");
    }
  }

  private record Served(InetSocketAddress address) implements Node {
    @Override
    public String name() {
      return "n1";
    }

    @Override
    public Rpc rpc() {
      return new TcpRpc(name(), address);
    }
  }
}
