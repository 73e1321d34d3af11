package dev.ordeal.toxiproxy;

import static dev.ordeal.toxiproxy.ConnectionFaultsTest.add;
import static dev.ordeal.toxiproxy.RealApi.IDENTITY;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import dev.ordeal.toxiproxy.internal.certificates.SelfSigned;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a proxy that terminates TLS, and what it reports if it cannot. */
@Tag("ci")
class TlsTest {
  private static final SSLContext TRUSTING = RealApi.context();

  private static Rig rig(Consumer<SSLSocket> settings) throws IOException {
    return new Rig(
        ToxiproxyServer.builder().keepEnds(true),
        plain -> {
          var socket = (SSLSocket) TRUSTING.getSocketFactory().createSocket(plain, null, true);
          settings.accept(socket);
          Rig.echoing(socket);
          socket.close();
        });
  }

  private static SSLSocket connect(Rig rig, SSLContext context) throws IOException {
    return (SSLSocket)
        context.getSocketFactory().createSocket(rig.connect(), "127.0.0.1", rig.port(), true);
  }

  private static void assertObstacle(Rig rig, String kind) {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() ->
            assertThat(rig.wire().get("/ordeal/obstacles").body()).contains('"' + kind + '"'));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void the_server_sees_the_offer_of_the_client_and_all_its_data(String version) throws Exception {
    var offer = new CompletableFuture<List<Object>>();
    Consumer<SSLSocket> settings =
        socket ->
            socket.setHandshakeApplicationProtocolSelector((any, protocols) -> {
              var session = (ExtendedSSLSession) socket.getHandshakeSession();
              offer.complete(List.of(protocols, session.getRequestedServerNames()));
              return "second";
            });
    byte[] data = new byte[3_000_000];
    new SplittableRandom(1).nextBytes(data);
    try (Rig rig = rig(settings)) {
      RealApi.terminateTls(rig);
      // The second connection resumes the session.
      for (int i = 0; i < 2; i++) {
        SSLSocket socket = connect(rig, TRUSTING);
        var parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {version});
        parameters.setApplicationProtocols(new String[] {"first", "second"});
        parameters.setServerNames(List.of(new SNIHostName("localhost")));
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        Rig.THREADS.execute(() -> write(socket, data));

        assertThat(socket.getInputStream().readNBytes(data.length)).isEqualTo(data);
        assertThat(socket.getApplicationProtocol()).isEqualTo("second");
        socket.shutdownOutput();
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
      }
      assertThat(offer.get())
          .containsExactly(List.of("first", "second"), List.of(new SNIHostName("localhost")));
      assertObstacle(rig, "not_http");
    }
  }

  private static void write(Socket socket, byte[] data) {
    try {
      socket.getOutputStream().write(data);
    } catch (IOException failure) {
      throw new AssertionError(failure);
    }
  }

  @Test
  void without_a_certificate_tls_is_reported_and_silenced_only_if_it_cannot_be_http2()
      throws Exception {
    try (Rig rig = rig(any -> {})) {
      add(rig, "silence_requests", "");

      SSLSocket offersHttp2 = connect(rig, TRUSTING);
      var parameters = offersHttp2.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
      offersHttp2.setSSLParameters(parameters);
      assertThat(Rig.echo(offersHttp2, 7)).isEqualTo(7);
      assertObstacle(rig, "tls_http2");

      SSLSocket other = connect(rig, TRUSTING);
      other.setSoTimeout(100);
      assertThatThrownBy(() -> Rig.echo(other, 7)).isInstanceOf(SocketTimeoutException.class);
      await().until(() -> rig.wire().get("/ordeal/faults/f").body().contains("1"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"http_before", "http_after", "demote"})
  void a_fault_reports_only_the_tls_that_it_has_met(String type) throws Exception {
    try (Rig rig = rig(any -> {})) {
      SSLSocket socket = connect(rig, TRUSTING);
      Rig.echo(socket, 7);
      add(rig, type, "");
      assertThat(rig.wire().get("/ordeal/faults/f/passed").body().strip()).isEqualTo("{}");

      Rig.echo(socket, 7);

      assertThat(rig.wire().get("/ordeal/faults/f/passed").body()).contains("encrypted");
    }
  }

  @Test
  void a_client_that_rejects_the_certificate_is_reported_until_one_accepts_it() throws Exception {
    try (Rig rig = rig(any -> {})) {
      RealApi.terminateTls(rig);
      for (int i = 0; i < 3; i++) {
        assertThatThrownBy(() -> Rig.echo(connect(rig, SSLContext.getDefault()), 7))
            .hasMessageContaining("PKIX");
      }
      assertObstacle(rig, "client_handshake");

      assertThat(Rig.echo(connect(rig, TRUSTING), 'G')).isEqualTo('G');
      assertThat(rig.wire().get("/ordeal/obstacles").body().strip()).isEqualTo("{}");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_server_that_the_proxy_cannot_join_is_reported(boolean speaksTls) throws Exception {
    Upstream.Handler plain =
        socket -> {
          socket.getInputStream().read();
          write(socket, "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
          socket.getInputStream().readAllBytes();
        };
    try (Rig rig = speaksTls ? rig(socket -> socket.setNeedClientAuth(true)) : Rig.of(plain)) {
      RealApi.terminateTls(rig);
      for (int i = 0; i < 3; i++) {
        try {
          assertThat(Rig.echo(connect(rig, TRUSTING), 7)).isEqualTo(-1);
        } catch (IOException reset) {
          assertThat(reset).isNotInstanceOf(SocketTimeoutException.class);
        }
      }
      assertObstacle(rig, "server_handshake");
    }
  }

  @Test
  void an_unusable_certificate_is_rejected_with_its_cause() throws Exception {
    String other = SelfSigned.generate(List.of("::1", "*.example.test")).privateKeyPem();
    String certificate = IDENTITY.certificatePem();
    try (Rig rig = Rig.echo()) {
      assertThat(rejection(rig, certificate, other)).contains("does not belong");
      assertThat(rejection(rig, "", other)).contains("must be PEM");
      assertThat(rejection(rig, certificate, other.replace("PRIVATE", "ENCRYPTED PRIVATE")))
          .contains("openssl pkcs8");
    }
    assertThatThrownBy(() -> SelfSigned.generate(List.of("https://pay")))
        .hasMessage("a host must be a DNS name or an IP address, but was 'https://pay'");
  }

  private static String rejection(Rig rig, String certificate, String key) throws IOException {
    var settings = Map.of("proxies", List.of("p"), "certificate", certificate, "key", key);
    var response = rig.wire().post("/ordeal/tls", new Gson().toJson(settings));
    assertThat(response.status()).isEqualTo(400);
    return response.body();
  }
}
