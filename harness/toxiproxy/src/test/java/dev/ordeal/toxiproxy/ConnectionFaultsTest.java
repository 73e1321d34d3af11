package dev.ordeal.toxiproxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests lost responses and silent connections. */
@Tag("ci")
class ConnectionFaultsTest {
  static void add(Rig rig, String type, String more) throws IOException {
    String body = "{\"type\":\"%s\",\"proxies\":[\"p\"]%s}".formatted(type, more);
    rig.wire().post("/ordeal/faults/f", body).is(204, "");
  }

  static String remove(Rig rig) throws IOException {
    return rig.wire().send("DELETE", "/ordeal/faults/f", "").body().strip();
  }

  private static void assertSilent(Socket socket) throws IOException {
    socket.setSoTimeout(100);
    assertThatThrownBy(() -> Rig.echo(socket, 9)).isInstanceOf(SocketTimeoutException.class);
  }

  @Test
  void every_request_arrives_and_the_seed_decides_which_responses_are_lost() throws Exception {
    assertThat(lost(1)).hasSizeBetween(3, 25).isEqualTo(lost(1)).isNotEqualTo(lost(2));
  }

  private static List<Integer> lost(long seed) throws Exception {
    var arrived = new CopyOnWriteArrayList<Integer>();
    Upstream.Handler recording =
        socket -> {
          for (int one; (one = socket.getInputStream().read()) >= 0; ) {
            arrived.add(one);
            socket.getOutputStream().write(one);
          }
        };
    try (Rig rig = new Rig(ToxiproxyServer.builder().seed(seed), recording)) {
      add(rig, "lose_and_reset", ",\"probability\":0.25");
      var lost = new ArrayList<Integer>();
      Socket socket = rig.connect();
      for (int request = 0; request < 50; request++) {
        try {
          assertThat(Rig.echo(socket, request)).isEqualTo(request);
        } catch (SocketException reset) {
          lost.add(request);
          socket = rig.connect();
        }
      }
      assertThat(arrived).hasSize(50);
      assertThat(remove(rig)).isEqualTo("{\"p\":" + lost.size() + "}");
      return lost;
    }
  }

  @Test
  void a_greeting_is_no_response_and_a_lost_response_can_leave_silence() throws Exception {
    Upstream.Handler greeting =
        socket -> {
          socket.getOutputStream().write('H');
          Rig.echoing(socket);
        };
    try (Rig rig = Rig.of(greeting)) {
      add(rig, "lose_and_silence", "");
      Socket socket = rig.connect();
      assertThat(socket.getInputStream().read()).isEqualTo('H');
      assertSilent(socket);
      await().until(() -> rig.wire().get("/ordeal/faults/f").body().contains("1"));
      assertThat(remove(rig)).isEqualTo("{\"p\":1}");
      assertSilent(socket);
    }
  }

  @Test
  void no_change_of_the_proxy_and_no_close_by_the_server_ends_the_silence() throws Exception {
    try (Rig rig = Rig.echo()) {
      Socket used = rig.connect();
      Socket idle = rig.connect();
      assertThat(Rig.echo(used, 1) + Rig.echo(idle, 1)).isEqualTo(2);
      add(rig, "silence", "");
      assertSilent(used);
      assertThat(Rig.echo(rig.connect(), 2)).isEqualTo(2);
      await().until(() -> rig.wire().get("/ordeal/faults/f").body().contains("1"));
      assertThat(remove(rig)).isEqualTo("{\"p\":1}");

      rig.proxy.toxics().timeout("cut", ToxicDirection.UPSTREAM, 0).remove();
      rig.wire().post("/ordeal/proxies/p/reset", "");
      rig.proxy.disable();
      rig.client.reset();
      for (Socket server : rig.upstream.sockets()) {
        server.close();
      }
      assertSilent(used);
      assertSilent(idle);

      rig.proxy.delete();
      idle.setSoTimeout(20_000);
      assertThatThrownBy(() -> idle.getInputStream().read()).isInstanceOf(SocketException.class);
    }
  }

  @Test
  void a_client_without_open_connections_has_its_next_one_silenced() throws Exception {
    try (Rig rig = Rig.echo()) {
      add(rig, "silence", "");
      assertSilent(rig.connect());
      await().until(() -> rig.wire().get("/ordeal/faults/f").body().contains("1"));

      assertThat(Rig.echo(rig.connect(), 2)).isEqualTo(2);
    }
  }

  @Test
  void an_idle_connection_does_not_shield_a_client_that_connects_for_each_request()
      throws Exception {
    try (Rig rig = Rig.echo()) {
      assertThat(Rig.echo(rig.connect(), 1)).isEqualTo(1);
      add(rig, "silence", "");
      try (Socket first = rig.connect()) {
        assertThat(Rig.echo(first, 2)).isEqualTo(2);
      }
      await().until(() -> rig.wire().get("/ordeal/connections").body().strip().equals("[]"));

      assertSilent(rig.connect());
    }
  }

  @Test
  void the_server_learns_when_the_client_gives_up_a_silent_connection() throws Exception {
    var ended = new CountDownLatch(1);
    Upstream.Handler noting =
        socket -> {
          try {
            Rig.echoing(socket);
          } finally {
            ended.countDown();
          }
        };
    try (Rig rig = Rig.of(noting)) {
      Socket socket = rig.connect();
      assertThat(Rig.echo(socket, 1)).isEqualTo(1);
      add(rig, "silence", "");
      assertSilent(socket);
      assertThat(ended.getCount()).isEqualTo(1);
      socket.close();
      await().until(() -> ended.getCount() == 0);
    }
  }

  @Test
  void probes_are_neither_affected_nor_counted() throws Exception {
    try (Rig rig = Rig.echo();
        Socket probe = new Socket()) {
      probe.bind(new InetSocketAddress("127.0.0.1", 0));
      rig.wire().post("/ordeal/probes", "[" + probe.getLocalPort() + "]");
      probe.connect(new InetSocketAddress("127.0.0.1", rig.port()));
      probe.setSoTimeout(20_000);
      for (String type : List.of("lose_and_reset", "silence", "http_before")) {
        add(rig, type, "");
        byte[] request = "GET / HTTP/1.1\r\n\r\n".getBytes(ISO_8859_1);
        probe.getOutputStream().write(request);
        assertThat(probe.getInputStream().readNBytes(request.length)).isEqualTo(request);
        assertThat(remove(rig)).isEqualTo("{\"p\":0}");
      }
    }
  }

  @Test
  void invalid_faults_are_rejected() throws Exception {
    try (Rig rig = Rig.echo()) {
      Wire wire = rig.wire();
      String path = "/ordeal/faults/f";
      wire.post(path, "{\"type\":\"silence\"}").refuses(400, "missing required field: proxies");
      wire.post(path, "{\"type\":\"silence\",\"proxies\":[\"p\",\"q\"]}")
          .refuses(404, "proxy not found");
      wire.post(path, "{\"type\":\"http_after\",\"status\":200}")
          .refuses(400, "status must be from 400 to 599, but was 200");
      wire.post(path, "{\"type\":\"http_after\",\"probability\":2}")
          .refuses(400, "probability must be above 0 and at most 1, but was 2.0");
      assertThat(wire.post(path, "{}").body()).contains("type must be one of lose_and_reset");
      assertThat(remove(rig)).isEqualTo("{}");
    }
  }
}
