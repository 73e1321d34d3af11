package dev.ordeal.toxiproxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests faults at named requests, against a server that responds to {@code VERB key} in RESP. */
@Tag("ci")
class NamedRequestsTest {
  private final List<String> arrived = new CopyOnWriteArrayList<>();
  private Rig rig;

  @BeforeEach
  void start() throws IOException {
    rig = Rig.of(this::serve);
  }

  @AfterEach
  void stop() throws IOException {
    rig.close();
  }

  private void serve(Socket socket) throws IOException {
    var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    try (socket) {
      var lines = new ArrayList<String>();
      for (String line; !arrived.contains("z") && (line = in.readLine()) != null; ) {
        lines.add(line);
        if (lines.size() % 5 == 0) {
          arrived.add(line);
          socket.getOutputStream().write(("+" + line + "\r\n").getBytes(ISO_8859_1));
        }
      }
    } finally {
      arrived.add("closed");
    }
  }

  private Socket send(String... commands) throws IOException {
    return send(rig.connect(), commands);
  }

  private static Socket send(Socket socket, String... commands) throws IOException {
    var text = new StringBuilder();
    for (String command : commands) {
      text.append("*2\r\n");
      Stream.of(command.split(" "))
          .forEach(word -> text.append("$" + word.length() + "\r\n" + word + "\r\n"));
    }
    socket.getOutputStream().write(text.toString().getBytes(ISO_8859_1));
    return socket;
  }

  /** Returns the next response, or "" if the connection has ended. */
  private static String read(Socket socket) throws IOException {
    try {
      return new String(socket.getInputStream().readNBytes(4), ISO_8859_1).strip();
    } catch (SocketException reset) {
      return "";
    }
  }

  private void add(String name, String type, String request, int count) throws IOException {
    String body =
        "{'type':'%s','proxies':['p'],'request':'%s','count':%d}".formatted(type, request, count);
    rig.wire().post("/ordeal/faults/" + name, body.replace('\'', '"')).is(204, "");
  }

  private void remove(String name) throws IOException {
    rig.wire().send("DELETE", "/ordeal/faults/" + name, "");
  }

  private void awaitCount(String name, int count) {
    await()
        .until(() -> rig.wire().get("/ordeal/faults/" + name).body().contains(":" + count + "}"));
  }

  private JsonObject report() throws IOException {
    return JsonParser.parseString(rig.wire().get("/ordeal/requests").body())
        .getAsJsonArray()
        .get(0)
        .getAsJsonObject();
  }

  @Test
  void a_disconnect_precedes_its_request_and_a_lost_response_follows_it() throws IOException {
    add("f", "disconnect", "DEL N", 1);
    add("g", "lose_and_reset", "INCR N", 1);
    Socket socket = send("GET 1");
    assertThat(read(socket)).isEqualTo("+1");
    assertThat(read(send(socket, "DEL 2"))).isEmpty();
    assertThat(read(send("INCR 3"))).isEmpty();
    assertThat(read(send("DEL 4")) + read(send("INCR 5"))).isEqualTo("+4+5");
    assertThat(arrived).contains("3").doesNotContain("2");
    assertThat(report().toString().replace('"', '\''))
        .contains(
            "{'name':'DEL"
                + " N','role':'commit','response':true,'count':2,'tables':[],'unreadable':''");
  }

  @Test
  void a_hold_is_reported_while_its_client_waits() throws IOException {
    add("request", "hold_requests", "DEL N", 1);
    add("response", "hold_responses", "INCR N", 1);
    Socket first = send("DEL 1");
    Socket second = send("INCR 2");
    awaitCount("request", 1);
    awaitCount("response", 1);
    assertThat(report().get("held").toString().replace('"', '\''))
        .isEqualTo("[{'request':'DEL N','response':false},{'request':'INCR N','response':true}]");

    first.close();
    second.close();

    await().until(() -> report().getAsJsonArray("held").isEmpty());
  }

  @Test
  void a_hold_splits_a_pipeline_and_hands_over_to_a_newer_one() throws IOException {
    add("old", "hold_requests", "DEL N", 9);
    Socket socket = send("GET 1", "DEL 2", "GET 3");
    assertThat(read(socket)).isEqualTo("+1");
    add("new", "hold_requests", "DEL N", 9);
    send(socket, "DEL 4");
    awaitCount("new", 1);
    assertThat(arrived).containsExactly("1");

    remove("old");
    assertThat(read(socket) + read(socket) + read(send("GET 5"))).isEqualTo("+2+3+5");
    remove("new");
    assertThat(read(socket)).isEqualTo("+4");
    assertThat(arrived).containsExactly("1", "2", "3", "5", "4");
  }

  @Test
  void the_held_requests_of_a_client_that_has_closed_are_dropped() throws IOException {
    add("f", "hold_requests", "DEL N", 1);
    try (Socket socket = send("DEL 1")) {
      awaitCount("f", 1);
      send(socket, "GET 2");
    }
    remove("f");
    await().until(() -> arrived.contains("closed"));
    assertThat(arrived).containsExactly("closed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_late_request_counts_once_its_client_has_gone_and_follows_newer_ones(boolean resets)
      throws IOException {
    add("f", "hold_past_close", "DEL N", 1);
    try (Socket socket = send("GET 0", "DEL 1")) {
      assertThat(read(socket)).isEqualTo("+0");
      awaitCount("f", 0);
      socket.setSoLinger(resets, 0);
    }
    awaitCount("f", 1);
    assertThat(read(send("DEL 2"))).isEqualTo("+2");
    remove("f");
    await().until(() -> arrived.contains("closed"));
    assertThat(arrived).containsExactly("0", "2", "1", "closed");
  }

  @Test
  void a_client_that_usually_half_closes_has_not_given_up() throws IOException {
    rig.close();
    rig = new Rig(ToxiproxyServer.builder().keepEnds(true), this::serve);
    add("f", "hold_past_close", "DEL N", 1);
    Socket first = send("DEL 1");
    first.shutdownOutput();
    awaitCount("f", 1);
    remove("f");
    assertThat(read(first)).isEqualTo("+1");
    assertThat(read(send("GET 0"))).isEqualTo("+0");

    add("g", "hold_past_close", "DEL N", 1);
    Socket second = send("DEL 2");
    second.shutdownOutput();
    assertThat(read(send("GET 3"))).isEqualTo("+3");
    awaitCount("g", 0);
    remove("g");
    assertThat(read(second)).isEqualTo("+2");
  }

  @Test
  void a_held_response_outlasts_the_close_of_its_server() throws IOException {
    add("f", "hold_responses", "DEL z", 1);
    Socket socket = send("GET 1", "DEL z");
    assertThat(read(socket)).isEqualTo("+1");
    await().until(() -> arrived.contains("closed"));
    awaitCount("f", 1);
    assertThat(socket.getInputStream().available()).isZero();
    remove("f");
    assertThat(List.of(read(socket), read(socket))).containsExactly("+z", "");
  }

  @Test
  void a_hold_does_not_buffer_without_limit() throws IOException {
    add("f", "hold_requests", "DEL N", 1);
    Socket socket = send("DEL 1");
    String large = "GET " + "x".repeat(1 << 20);
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 64; i++) {
                send(socket, large);
              }
            })
        .isInstanceOf(SocketException.class);
    assertThat(read(send("DEL 2"))).isEqualTo("+2");
  }

  @Test
  void a_blocking_request_is_not_pending_and_leftovers_end_on_request() throws IOException {
    add("f", "lose_and_silence", "any request", 2);
    Socket calling = send("DEL 1");
    Socket blocking = send("BLPOP q");
    awaitCount("f", 2);
    var pending = report().getAsJsonArray("unanswered");
    assertThat(pending).singleElement().asString().contains("DEL N", "redis", "shared");
    String body =
        "{\"proxy\":\"p\",\"action\":\"%s\",\"ids\":["
            + pending.get(0).getAsJsonObject().get("id")
            + "]}";

    rig.wire().post("/ordeal/leftovers", body.formatted("reset_others")).is(204, "");
    assertThat(read(blocking)).isEmpty();
    rig.wire().post("/ordeal/leftovers", body.formatted("hang_up")).is(204, "");
    assertThat(calling.getInputStream().read()).isEqualTo(-1);
    assertThat(report().get("leftovers").getAsInt()).isEqualTo(1);
    calling.close();
    await().until(() -> report().get("leftovers").getAsInt() == 0);
    assertThat(rig.wire().post("/ordeal/leftovers", "{}").body()).contains("action must be");
  }
}
