package dev.ordeal.harness.client.http;

import static dev.ordeal.harness.client.http.ScriptedServer.CLOSE;
import static dev.ordeal.harness.client.http.ScriptedServer.RESET;
import static dev.ordeal.harness.client.http.ScriptedServer.SILENCE;
import static dev.ordeal.harness.client.http.ScriptedServer.both;
import static dev.ordeal.harness.client.http.ScriptedServer.half;
import static dev.ordeal.harness.client.http.ScriptedServer.redirect;
import static dev.ordeal.harness.client.http.ScriptedServer.respond;
import static dev.ordeal.harness.client.http.ScriptedServer.status;
import static dev.ordeal.harness.client.http.ScriptedServer.trailed;
import static dev.ordeal.history.Op.Type.FAIL;
import static dev.ordeal.history.Op.Type.INFO;
import static dev.ordeal.history.Op.Type.OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.http.ScriptedServer.Reaction;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.interpreter.ClientContractException;
import dev.ordeal.history.Op;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each row of the outcome table of {@link Http} against a scripted server. */
class HttpTest {
  private static final Op WRITE = Op.invoke("write", 7).withProcess(0);
  private static final Op READ = Op.invoke("read").withProcess(0);

  /** A timeout that is long enough for a server on a busy machine. */
  private static final Http HTTP = Http.within(Duration.ofSeconds(20));

  /** A short timeout, for servers that never respond. */
  private static final Http HASTY = Http.within(Duration.ofMillis(150));

  @Test
  void a_refused_connection_has_failed() throws Exception {
    try (var taken = new Socket()) {
      taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      var node = (InetSocketAddress) taken.getLocalSocketAddress();
      assertThat(write(HTTP, node).type()).isEqualTo(FAIL);
      assertThat(write(HTTP, node).error()).asString().contains("POST /x: ConnectException");
    }
  }

  /** The label is longer than DNS allows, so no name server is queried. */
  @Test
  void a_name_without_address_has_failed() throws Exception {
    var nowhere = InetSocketAddress.createUnresolved("n".repeat(64) + ".localhost", 80);
    assertThat(write(HTTP, nowhere).type()).isEqualTo(FAIL);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_request_that_never_connected_has_failed() throws Exception {
    var waiting = new ArrayList<SocketChannel>();
    try (var full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < 8; i++) {
        var channel = SocketChannel.open();
        waiting.add(channel);
        channel.configureBlocking(false);
        channel.connect(full.getLocalSocketAddress());
      }
      var node = (InetSocketAddress) full.getLocalSocketAddress();
      assertThat(write(HASTY, node).type()).isEqualTo(FAIL);
    } finally {
      for (var channel : waiting) {
        channel.close();
      }
    }
  }

  @Test
  void silence_after_a_request_is_unknown_and_a_failure_of_a_read() throws Exception {
    hasEndings(HASTY, INFO, SILENCE);
    hasEndings(HASTY, INFO, half(200));
  }

  @Test
  void a_connection_that_was_lost_after_a_request_is_unknown_and_a_failure_of_a_read()
      throws Exception {
    hasEndings(HTTP, INFO, RESET);
    hasEndings(HTTP, INFO, CLOSE);
    hasEndings(HTTP, INFO, both(half(200), CLOSE));
  }

  @Test
  void a_connection_that_was_used_before_proves_no_more_than_a_new_one() throws Exception {
    try (var server = new ScriptedServer(status(200), RESET)) {
      assertThat(write(HTTP, server.address()).type()).isEqualTo(OK);
      assertThat(write(HTTP, server.address()).type()).isEqualTo(INFO);
      assertThat(server.connections()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "200, OK", "201, OK", "204, OK", "301, INFO", "302, INFO", "303, INFO", "307, FAIL",
    "308, FAIL", "400, FAIL", "404, FAIL", "408, INFO", "409, FAIL", "429, FAIL", "500, INFO",
    "502, INFO", "503, INFO", "504, INFO"
  })
  void the_status_determines_the_outcome_of_a_write(int status, Op.Type type) throws Exception {
    hasEndings(HTTP, type, status(status));
  }

  @Test
  void a_rejection_counts_even_if_its_body_is_truncated_or_has_trailers() throws Exception {
    hasEndings(HTTP, FAIL, both(half(404), CLOSE));
    hasEndings(HTTP, FAIL, trailed(404));
    hasEndings(HTTP, INFO, trailed(500));
  }

  @Test
  void the_outcome_of_a_status_is_configurable_globally_or_per_request() throws Exception {
    try (var server = new ScriptedServer(status(503), status(503), status(404), status(404))) {
      var configured = HTTP.fail(503);
      assertThat(write(configured, server.address()).type()).isEqualTo(FAIL);
      assertThat(run(configured, server, WRITE, http -> http.post("/x").info(503)).type())
          .isEqualTo(INFO);
      assertThat(run(configured, server, WRITE, http -> http.delete("/x").ok(404)))
          .isEqualTo(WRITE.ok());
      assertThat(run(configured, server, READ, http -> http.get("/x").ok(404)))
          .isEqualTo(READ.ok(null));
    }
    assertThatThrownBy(() -> HTTP.fail(1503))
        .hasMessageContaining("status must be from 200 to 599, but was 1503");
  }

  @Test
  void plain_values_travel_as_json() throws Exception {
    var sent = new LinkedHashMap<String, Object>();
    sent.put("count", 3);
    sent.put("tags", Arrays.asList("a", null, 1.5));
    try (var server =
        new ScriptedServer(
            respond(200, "{\"id\": 12345678901, \"ok\": true}"),
            respond(200, "[1, {\"a\": null}]"),
            respond(200, "some text"),
            status(204))) {
      var client =
          client(
              HTTP,
              server.address(),
              http ->
                  Client.on("read", op -> http.get("/x?all=1").complete(op))
                      .on(
                          "write",
                          op ->
                              http.put("/x")
                                  .json(sent)
                                  .complete(op, response -> op.ok(response.field("id")))));
      assertThat(client.invoke(WRITE)).isEqualTo(WRITE.ok(12345678901L));
      var nothing = new HashMap<String, Object>();
      nothing.put("a", null);
      assertThat(client.invoke(READ)).isEqualTo(READ.ok(List.of(1, nothing)));
      assertThat(client.invoke(READ)).isEqualTo(READ.ok("some text"));
      assertThat(client.invoke(READ)).isEqualTo(READ.ok(null));
      assertThat(server.requests().get(0))
          .startsWith("PUT /x HTTP/1.1\r\n")
          .contains("Content-Type: application/json")
          .endsWith("\r\n\r\n{\"count\":3,\"tags\":[\"a\",null,1.5]}");
      assertThat(server.requests().get(1)).startsWith("GET /x?all=1 HTTP/1.1\r\n");
    }
  }

  @Test
  void a_request_is_sent_again_with_the_same_key() throws Exception {
    var retrying = HTTP.retrying(Retries.upTo(3).pausing(Duration.ZERO));
    try (var server = new ScriptedServer(RESET, status(503), status(200), status(200))) {
      for (int i = 0; i < 2; i++) {
        var ended = run(retrying, server, WRITE, http -> http.post("/pay").idempotencyKey());
        assertThat(ended.type()).isEqualTo(OK);
      }
      var keys =
          server.requests().stream()
              .map(request -> request.lines().filter(l -> l.startsWith("Idempotency-Key")).toList())
              .toList();
      assertThat(keys).hasSize(4).doesNotContain(List.of());
      assertThat(keys.get(0))
          .isEqualTo(keys.get(1))
          .isEqualTo(keys.get(2))
          .isNotEqualTo(keys.get(3));
    }
  }

  @Test
  void an_indeterminate_request_stays_indeterminate_if_its_retry_fails() throws Exception {
    var retrying = HTTP.retrying(Retries.upTo(1).pausing(Duration.ZERO));
    try (var server = new ScriptedServer(RESET, status(409), status(429), status(409))) {
      var unknown = write(retrying, server.address());
      assertThat(unknown.type()).isEqualTo(INFO);
      assertThat(unknown.error())
          .isEqualTo("POST /x: 409, at attempt 2; an earlier attempt may have taken effect");
      assertThat(write(retrying, server.address()).type()).isEqualTo(FAIL);
    }
  }

  @Test
  void only_the_configured_retries_are_made() throws Exception {
    try (var server = new ScriptedServer(RESET, status(503), status(500), status(200))) {
      assertThat(write(HTTP.retrying(Retries.upTo(9).unlessSent()), server.address()).type())
          .isEqualTo(INFO);
      var only503 = Retries.upTo(9).after(503).pausing(Duration.ZERO);
      assertThat(write(HTTP.retrying(only503), server.address()).type()).isEqualTo(INFO);
      assertThat(server.requests()).hasSize(3);
    }
  }

  @Test
  void an_operation_of_two_requests_has_not_failed_if_the_first_changed_something()
      throws Exception {
    try (var server =
        new ScriptedServer(status(200), status(409), respond(200, "1"), status(409))) {
      var client =
          client(
              HTTP,
              server.address(),
              http ->
                  Client.on(
                          "write",
                          op -> {
                            http.post("/from").send();
                            return http.post("/to").complete(op);
                          })
                      .on(
                          "add",
                          op -> {
                            var before = http.get("/x").send().value();
                            return http.put("/x").json(before).complete(op);
                          }));
      assertThatThrownBy(() -> client.invoke(WRITE))
          .hasMessageContaining("an earlier request may have");
      assertThat(Outcomes.standard().around(client).invoke(Op.invoke("add")).type())
          .isEqualTo(FAIL);
    }
  }

  @Test
  void a_post_may_be_read_only_and_a_get_may_change_something() throws Exception {
    try (var server = new ScriptedServer(respond(200, "[7]"), status(500), status(500))) {
      assertThat(run(HTTP, server, READ, http -> http.post("/query").readOnly()))
          .isEqualTo(READ.ok(List.of(7)));
      assertThat(run(HTTP, server, READ, http -> http.post("/query").readOnly()).type())
          .isEqualTo(FAIL);
      assertThat(run(HTTP, server, WRITE, http -> http.get("/next").changing()).type())
          .isEqualTo(INFO);
    }
  }

  @Test
  void a_request_follows_a_redirect_to_the_leader_if_configured() throws Exception {
    try (var leader = new ScriptedServer(status(204), status(503), respond(200, "7"))) {
      var there = "http://127.0.0.1:" + leader.address().getPort() + "/led";
      try (var follower =
          new ScriptedServer(
              redirect(307, there),
              redirect(308, there),
              redirect(302, there),
              redirect(302, there))) {
        var following = HTTP.following();
        assertThat(run(following, follower, WRITE, http -> http.post("/x").json(1)).type())
            .isEqualTo(OK);
        assertThat(leader.requests().get(0)).startsWith("POST /led").endsWith("\r\n\r\n1");
        assertThat(write(following, follower.address()).error())
            .isEqualTo("POST /x: 503, redirected to 127.0.0.1:" + leader.address().getPort());
        assertThat(run(following, follower, READ, http -> http.get("/x"))).isEqualTo(READ.ok(7));
        assertThat(write(following, follower.address()).type()).isEqualTo(INFO);
      }
    }
  }

  @Test
  void a_redirect_loop_terminates() throws Exception {
    var again = redirect(307, "/x");
    try (var server = new ScriptedServer(again, again, again, again, again, again, again)) {
      assertThat(write(HTTP.following(), server.address()).type()).isEqualTo(FAIL);
      assertThat(server.requests()).hasSize(6);
    }
  }

  @Test
  void misuse_is_rejected_with_a_hint() throws Exception {
    var node = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    var client = client(HTTP, node, http -> op -> http.get(op.f()).complete(op));
    assertThatThrownBy(() -> client.invoke(Op.invoke("x")))
        .isInstanceOf(ClientContractException.class)
        .hasMessageContaining("must start with a slash");
    assertThatThrownBy(() -> client.invoke(Op.invoke("/a b")))
        .isInstanceOf(ClientContractException.class)
        .hasMessageContaining("URLEncoder");
    assertThatThrownBy(() -> Http.within(Duration.ZERO))
        .hasMessageContaining("timeout must be positive, but was PT0S");
    assertThatThrownBy(() -> HTTP.header("Host", "x")).hasMessageContaining("Host");
    var following = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    assertThatThrownBy(() -> HTTP.through(following)).hasMessageContaining("Redirect.NEVER");
  }

  /**
   * Asserts that a write ends as {@code ofChange} when the server acts as {@code reaction}, and
   * that a read succeeds if the write does and fails otherwise.
   */
  private static void hasEndings(Http http, Op.Type ofChange, Reaction reaction) throws Exception {
    // The JDK sends a GET again if its connection was lost.
    try (var server = new ScriptedServer(reaction, reaction, reaction)) {
      Op change = write(http, server.address());
      while (server.requests().isEmpty()) {
        // On a busy machine, a short timeout may expire before the request is sent.
        change = write(http, server.address());
      }
      assertThat(change.type()).isEqualTo(ofChange);
      assertThat(run(http, server, READ, session -> session.get("/x")).type())
          .isEqualTo(ofChange == OK ? OK : FAIL);
    }
  }

  private static Op write(Http http, InetSocketAddress node) throws Exception {
    return ended(client(http, node, session -> op -> session.post("/x").complete(op)), WRITE);
  }

  private static Op run(
      Http http, ScriptedServer server, Op op, Function<HttpSession, HttpCall> call)
      throws Exception {
    var node = server.address();
    return ended(client(http, node, session -> one -> call.apply(session).complete(one)), op);
  }

  /** Invokes {@code op} and maps exceptions to outcomes, as the interpreter does. */
  private static Op ended(Client client, Op op) throws Exception {
    return Outcomes.standard().around(client).invoke(op);
  }

  private static Client client(
      Http http, InetSocketAddress node, Function<HttpSession, Client> client) throws Exception {
    return http.connector(client).connect(new At(node));
  }

  record At(InetSocketAddress address) implements Node {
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
