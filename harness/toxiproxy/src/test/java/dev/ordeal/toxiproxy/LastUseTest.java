package dev.ordeal.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the server records when each proxy last carried traffic, excluding probes. */
class LastUseTest {

  @Test
  void undelivered_traffic_counts_as_use_but_a_probe_does_not() throws Exception {
    try (Rig rig = Rig.echo();
        Socket probe = new Socket()) {
      assertThat(lastUse(rig, "upstream")).isEqualTo(Instant.MIN);
      probe.bind(new InetSocketAddress(0));
      var ports = "[" + probe.getLocalPort() + "]";
      assertThat(rig.wire().post("/ordeal/probes", ports).status()).isEqualTo(204);
      probe.connect(new InetSocketAddress("127.0.0.1", rig.port()));
      assertThat(Rig.echo(probe, 1)).isEqualTo(1);
      assertThat(lastUse(rig, "upstream")).isEqualTo(Instant.MIN);

      Socket socket = rig.connect();
      await().until(() -> lastUse(rig, "upstream").isAfter(Instant.MIN));
      assertThat(lastUse(rig, "downstream")).isEqualTo(Instant.MIN);
      var connected = lastUse(rig, "upstream");
      rig.proxy.toxics().timeout("cut", ToxicDirection.UPSTREAM, 0);
      socket.getOutputStream().write(1);
      await().until(() -> lastUse(rig, "upstream").isAfter(connected));
      assertThat(lastUse(rig, "downstream")).isEqualTo(Instant.MIN);

      rig.wire()
          .post("/ordeal/probes", "[70000]")
          .refuses(400, "a probe port must be from 1 to 65535, but was 70000");
    }
  }

  @Test
  void each_arrival_is_reported_once_by_the_monotonic_clock() throws Exception {
    try (Rig rig = Rig.echo()) {
      Socket socket = rig.connect();
      assertThat(Rig.echo(socket, 1)).isEqualTo(1);
      assertThat(arrivals(rig)).isEmpty();

      long before = System.nanoTime();
      assertThat(Rig.echo(socket, 2)).isEqualTo(2);
      long after = System.nanoTime();

      assertThat(arrivals(rig)).singleElement().matches(time -> before <= time && time <= after);
      assertThat(arrivals(rig)).isEmpty();
    }
  }

  private static List<Long> arrivals(Rig rig) throws IOException {
    String body = rig.wire().post("/ordeal/arrivals", "{\"proxies\": [\"p\"]}").body();
    var proxy = JsonParser.parseString(body).getAsJsonObject().getAsJsonArray("proxies").get(0);
    return proxy.getAsJsonObject().getAsJsonArray("times").asList().stream()
        .map(JsonElement::getAsLong)
        .toList();
  }

  private static Instant lastUse(Rig rig, String direction) throws IOException {
    var reported =
        JsonParser.parseString(rig.wire().get("/ordeal/traffic").body()).getAsJsonObject();
    var use = reported.getAsJsonArray("proxies").get(0).getAsJsonObject();
    assertThat(use.get("proxy").getAsString()).isEqualTo("p");
    return use.has(direction) && !use.get(direction).isJsonNull()
        ? Instant.parse(use.get(direction).getAsString())
        : Instant.MIN;
  }
}
