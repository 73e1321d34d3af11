package dev.ordeal.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import dev.ordeal.toxiproxy.proxy.internal.requests.Call.Wait;
import dev.ordeal.toxiproxy.proxy.internal.requests.CallTable;
import dev.ordeal.toxiproxy.proxy.internal.requests.HttpCalls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a request which the server keeps on purpose does not count as silenced. */
@Tag("ci")
class LongPollTest {
  private final CountDownLatch polled = new CountDownLatch(1);

  private void serve(Socket socket) throws IOException {
    var in =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    while (in.readLine() != null) {
      polled.countDown();
    }
  }

  private static void get(Socket socket, String path) throws IOException {
    socket
        .getOutputStream()
        .write(
            ("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String unanswered(Rig rig) throws IOException {
    return JsonParser.parseString(rig.wire().get("/ordeal/requests").body())
        .getAsJsonArray()
        .get(0)
        .getAsJsonObject()
        .get("unanswered")
        .toString();
  }

  @Test
  void only_the_request_that_the_server_never_received_stays_pending() throws Exception {
    try (Rig rig = Rig.of(this::serve)) {
      get(rig.connect(), "/changes");
      polled.await();
      rig.wire()
          .post("/ordeal/faults/hold", "{\"type\":\"hold_requests\",\"proxies\":[\"p\"]}")
          .is(204, "");
      get(rig.connect(), "/price");
      await().until(() -> rig.wire().get("/ordeal/requests").body().contains("/price"));

      rig.wire()
          .post("/ordeal/faults/silence", "{\"type\":\"silence\",\"proxies\":[\"p\"]}")
          .is(204, "");

      await().atMost(Duration.ofMinutes(1)).until(() -> !unanswered(rig).contains("/changes"));
      assertThat(unanswered(rig)).contains("/price");
    }
  }

  @Test
  void a_prompt_response_ends_the_exemption() {
    var table = new CallTable();
    var call = HttpCalls.ofLine("GET /changes HTTP/1.1");

    table.served(call, 0, CallTable.LONG_POLL_NANOS);
    assertThat(table.waitOf(call)).isEqualTo(Wait.BLOCKING);
    table.served(call, 0, 0);
    assertThat(table.waitOf(call)).isEqualTo(Wait.EXCLUSIVE);
  }

  @Test
  void a_long_poll_does_not_exempt_other_requests_to_its_path() {
    var table = new CallTable();

    table.served(HttpCalls.ofLine("GET /config?index=1 HTTP/1.1"), 0, CallTable.LONG_POLL_NANOS);

    assertThat(table.waitOf(HttpCalls.ofLine("GET /config?index=2 HTTP/1.1")))
        .isEqualTo(Wait.BLOCKING);
    assertThat(table.waitOf(HttpCalls.ofLine("GET /config HTTP/1.1"))).isEqualTo(Wait.EXCLUSIVE);
  }

  @Test
  void a_request_that_is_both_polled_and_served_at_once_is_undecided() {
    var table = new CallTable();
    var call = HttpCalls.ofLine("POST /rpc HTTP/1.1");

    table.served(call, 1, 2);
    table.served(call, 0, CallTable.LONG_POLL_NANOS);

    assertThat(table.waitOf(call)).isEqualTo(Wait.UNKNOWN);
  }
}
