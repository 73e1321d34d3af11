package dev.ordeal.harness.client.http;

import static dev.ordeal.harness.client.http.ScriptedServer.CLOSE;
import static dev.ordeal.harness.client.http.ScriptedServer.RESET;
import static dev.ordeal.harness.client.http.ScriptedServer.both;
import static dev.ordeal.harness.client.http.ScriptedServer.redirect;
import static dev.ordeal.harness.client.http.ScriptedServer.respond;
import static dev.ordeal.harness.client.http.ScriptedServer.status;
import static dev.ordeal.harness.client.http.ScriptedServer.trailed;
import static dev.ordeal.history.Op.Type.FAIL;
import static dev.ordeal.history.Op.Type.INFO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.client.http.HttpTest.At;
import dev.ordeal.harness.client.http.ScriptedServer.Reaction;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how HTTP responses map to operation outcomes: missing data is a successful result, and a
 * write that may have been applied is never recorded as a failure.
 */
class HttpOutcomesTest {
  private static final Op WRITE = Op.invoke("write", List.of(7, 1)).withProcess(0);
  private static final Op READ = Op.invoke("read", Arrays.asList(7, null)).withProcess(0);
  private static final Http HTTP = Http.within(Duration.ofSeconds(20));
  private static final Http RETRYING = HTTP.retrying(Retries.upTo(1).pausing(Duration.ZERO));
  private static final Reaction NOT_FOUND = respond(404, "{\"value\": \"no such key\"}");

  @ParameterizedTest
  @CsvSource({"/kv/7, /kv/7", "/kv, /kv/7", "/kv/8, /kv/7", "/kv?k=8, /kv?k=7", "/set, /set"})
  void a_404_after_a_write_to_the_same_route_is_missing_data(String written, String read)
      throws Exception {
    assertThat(readAfterWrite(written, NOT_FOUND, http -> op -> http.get(read).complete(op)))
        .isEqualTo(READ.ok());
  }

  @Test
  void missing_data_has_no_value_regardless_of_the_error_page() throws Exception {
    for (Reaction missing : List.of(NOT_FOUND, respond(410, "gone"), trailed(404))) {
      Function<HttpSession, Client> reader =
          http ->
              op -> {
                var it = http.get("/kv/7").send();
                return op.ok(Arrays.asList(it.value(), it.field("value"), it.at("/value")));
              };
      assertThat(readAfterWrite("/kv/7", missing, reader).value())
          .isEqualTo(Arrays.asList(null, null, null));
    }
  }

  @Test
  void a_key_is_missing_before_the_first_write() throws Exception {
    assertThat(run(HTTP, READ, http -> op -> http.get("/kv/7").complete(op), NOT_FOUND))
        .isEqualTo(READ.ok());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/vk/7", "/count"})
  void a_404_for_a_route_that_never_worked_fails_with_a_hint(String path) throws Exception {
    Op read = readAfterWrite("/kv/7", NOT_FOUND, http -> op -> http.get(path).complete(op));
    assertThat(read.type()).isEqualTo(FAIL);
    assertThat(read.error()).asString().contains("GET " + path + ": 404", "check the path");
  }

  @Test
  void a_404_that_is_configured_to_fail_or_is_not_handled_fails() throws Exception {
    List<Function<HttpSession, Client>> readers =
        List.of(
            http -> op -> http.get("/kv/7").fail(404).complete(op),
            http -> op -> http.get("/kv/7").complete(op, it -> op.ok(true)),
            http -> op -> http.get("/kv/7").complete(op, it -> op.ok(it.text())));
    for (var reader : readers) {
      Op read = readAfterWrite("/kv/7", NOT_FOUND, reader);
      assertThat(read.type()).isEqualTo(FAIL);
      assertThat(read.error()).asString().contains("GET /kv/7: 404");
    }
  }

  @Test
  void a_programming_error_after_a_request_keeps_its_cause() throws Exception {
    Function<HttpSession, Client> reader =
        http -> op -> op.ok(Objects.requireNonNull(http.get("/kv/7").send().value()));
    assertThat(readAfterWrite("/kv/7", NOT_FOUND, reader).cause())
        .isEqualTo(FailureCause.CLIENT_DEFECT);
    Function<HttpSession, Client> writer =
        http -> op -> op.ok(Long.valueOf(http.post("/x").send().text()));
    Op write = run(HTTP, WRITE, writer, respond(200, "done"));
    assertThat(write.type()).isEqualTo(INFO);
    assertThat(write.cause()).isEqualTo(FailureCause.CLIENT_DEFECT);
  }

  @Test
  void a_client_cannot_fail_a_write_whose_earlier_attempt_got_no_response() throws Exception {
    Function<HttpSession, Client> failing =
        http -> op -> http.post("/x").ok(409).complete(op, it -> op.fail("taken"));
    assertThat(run(RETRYING, WRITE, failing, RESET, status(409)).type()).isEqualTo(INFO);
    assertThat(run(RETRYING, WRITE, failing, status(503), status(200)).type()).isEqualTo(INFO);
    assertThat(run(RETRYING, WRITE, failing, status(429), status(200)).type()).isEqualTo(FAIL);
    assertThat(run(RETRYING, WRITE, failing, status(200)).type()).isEqualTo(FAIL);

    Function<HttpSession, Client> cas = http -> op -> op.ok(http.post("/x").send().value());
    assertThat(run(RETRYING, WRITE, cas, RESET, respond(200, "false")).type()).isEqualTo(INFO);
    assertThat(run(RETRYING, WRITE, cas, respond(200, "false"))).isEqualTo(WRITE.ok(false));
  }

  @Test
  void a_later_step_cannot_fail_an_operation_whose_first_write_succeeded() throws Exception {
    List<Function<HttpSession, Client>> secondSteps =
        List.of(
            http -> op -> http.post("/to").complete(op, it -> op.fail("closed")),
            http ->
                op -> {
                  throw new ConnectException("another service is down");
                });
    for (var second : secondSteps) {
      Function<HttpSession, Client> both =
          http ->
              op -> {
                http.post("/from").send();
                return second.apply(http).invoke(op);
              };
      assertThat(run(HTTP, WRITE, both, status(200), status(200)).type()).isEqualTo(INFO);
    }
  }

  @Test
  void heartbeats_are_not_part_of_an_operation() throws Exception {
    var begun = new Semaphore(0);
    var beaten = new Semaphore(0);
    Function<HttpSession, Client> client =
        http ->
            Client.on(
                    "write",
                    op -> {
                      begun.release();
                      beaten.acquire();
                      return http.post("/x").complete(op);
                    })
                .every(
                    Duration.ofMillis(1),
                    () -> {
                      begun.acquire();
                      try {
                        return http.post("/renew").send();
                      } finally {
                        beaten.release();
                      }
                    });
    assertThat(run(HTTP, WRITE, client, status(200), status(409)).type()).isEqualTo(FAIL);
  }

  @Test
  void the_jdk_does_not_repeat_a_changing_get() throws Exception {
    try (var server = new ScriptedServer(CLOSE, status(409), status(200))) {
      var client = client(HTTP, server, http -> op -> http.get("/next").changing().complete(op));
      assertThat(client.invoke(WRITE).type()).isEqualTo(INFO);
      assertThat(server.requests()).hasSize(1);
      assertThat(client.invoke(WRITE).type()).isEqualTo(FAIL);
      assertThat(client.invoke(WRITE)).isEqualTo(WRITE.ok());
    }
  }

  @Test
  void a_server_that_dies_after_a_changing_get_may_have_applied_it() throws Exception {
    try (var server = dying()) {
      var client = client(HTTP, server, http -> op -> http.get("/next").changing().complete(op));
      assertThat(client.invoke(WRITE).type()).isEqualTo(INFO);
    }
  }

  @Test
  void a_refused_repetition_of_a_url_connection_is_indeterminate() throws Exception {
    try (var server = dying()) {
      Op write = postByUrlConnection(server.address());
      assertThat(write.type()).isEqualTo(INFO);
      assertThat(write.cause()).isEqualTo(FailureCause.NO_RESPONSE);
    }
  }

  @Test
  void a_refused_redirect_of_a_url_connection_is_indeterminate() throws Exception {
    try (var unused = new Socket()) {
      unused.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      var closed = (InetSocketAddress) unused.getLocalSocketAddress();
      try (var server = new ScriptedServer(redirect(303, url(closed)))) {
        assertThat(postByUrlConnection(server.address()).type()).isEqualTo(INFO);
      }
      Op refused = postByUrlConnection(closed);
      assertThat(refused.type()).isEqualTo(FAIL);
      assertThat(refused.cause()).isEqualTo(FailureCause.NOT_SENT);
    }
  }

  @Test
  void a_failed_read_has_the_cause_that_the_client_observed() throws Exception {
    Function<HttpSession, Client> reader = http -> op -> http.get("/x").complete(op);
    assertThat(run(HTTP, READ, reader, status(429)).cause()).isEqualTo(FailureCause.REJECTED);
    assertThat(run(HTTP, READ, reader, status(503)).cause()).isEqualTo(FailureCause.ERROR);
    assertThat(run(HTTP, READ, reader, RESET, RESET).cause()).isEqualTo(FailureCause.NO_RESPONSE);
  }

  @Test
  void integers_of_any_size_stay_exact() throws Exception {
    var ids = respond(200, "[9223372036854775807, 9223372036854775808, 9223372036854775809, 1.5]");
    assertThat(run(HTTP, READ, http -> op -> http.get("/ids").complete(op), ids).value())
        .isEqualTo(List.of(Long.MAX_VALUE, "9223372036854775808", "9223372036854775809", 1.5));
  }

  /** Returns a server that reads one request, stops listening and drops the connection. */
  private static ScriptedServer dying() throws Exception {
    var server = new AtomicReference<ScriptedServer>();
    server.set(new ScriptedServer(both(connection -> server.get().stopListening(), CLOSE)));
    return server.get();
  }

  private static String url(InetSocketAddress node) {
    return "http://" + node.getAddress().getHostAddress() + ":" + node.getPort() + "/x";
  }

  private static Op postByUrlConnection(InetSocketAddress node) throws Exception {
    Client client =
        op -> {
          var post =
              (HttpURLConnection) URI.create(url(node)).toURL().openConnection(Proxy.NO_PROXY);
          post.setDoOutput(true);
          post.getOutputStream().write('1');
          return op.ok(post.getResponseCode());
        };
    return Outcomes.standard().around(client).invoke(WRITE);
  }

  private static Op readAfterWrite(
      String path, Reaction response, Function<HttpSession, Client> reader) throws Exception {
    try (var server = new ScriptedServer(status(204), response)) {
      var client =
          client(
              HTTP,
              server,
              http ->
                  Client.on("write", op -> http.put(path).complete(op))
                      .on("read", reader.apply(http)));
      assertThat(client.invoke(WRITE)).isEqualTo(WRITE.ok());
      return client.invoke(READ);
    }
  }

  private static Op run(
      Http http, Op op, Function<HttpSession, Client> handlers, Reaction... script)
      throws Exception {
    try (var server = new ScriptedServer(script);
        var client = client(http, server, handlers)) {
      return client.invoke(op);
    }
  }

  private static Client client(
      Http http, ScriptedServer server, Function<HttpSession, Client> handlers) throws Exception {
    return Outcomes.standard().around(http.connector(handlers).connect(new At(server.address())));
  }
}
