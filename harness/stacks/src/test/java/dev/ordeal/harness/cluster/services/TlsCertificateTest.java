package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.ordeal.harness.cluster.SetupFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests supplied certificates, and the mistakes in declaring an HTTPS service. */
@Tag("ci")
class TlsCertificateTest {
  private static final TlsCertificate OF_STUB = TlsCertificate.generate();
  private static final TlsCertificate OF_LINK = TlsCertificate.generate("pay");

  @TempDir private Path folder;

  private Path file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  @Test
  void links_present_the_supplied_certificate_and_the_readiness_check_uses_tls() throws Exception {
    var supplied =
        TlsCertificate.fromPem(
            file("cert.pem", OF_LINK.certificatePem()), file("key.pem", OF_LINK.privateKeyPem()));
    var stub = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    stub.setHttpsConfigurator(new HttpsConfigurator(OF_STUB.sslContext()));
    stub.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
    stub.start();
    var pay =
        Service.running("pay", stub::getAddress)
            .readyAt("/")
            .startTimeout(Duration.ofMinutes(1))
            .https(supplied);
    var client = HttpClient.newBuilder().sslContext(OF_LINK.sslContext()).build();
    try (var link = FaultLink.between("app", pay);
        var cluster = Callers.open(Stack.of(pay), folder)) {
      for (int port :
          new int[] {link.address().port(), cluster.nodes().get(0).address().getPort()}) {
        var request = HttpRequest.newBuilder(URI.create("https://localhost:" + port)).build();

        assertThat(client.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(204);
      }
    } finally {
      stub.stop(0);
    }
  }

  @Test
  void unusable_files_are_rejected_with_their_cause() throws Exception {
    Path certificate = file("cert.pem", OF_LINK.certificatePem());
    Path otherKey = file("key.pem", OF_STUB.privateKeyPem());
    Path empty = folder.resolve("empty.p12");
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (var out = Files.newOutputStream(empty)) {
      store.store(out, "secret".toCharArray());
    }

    assertThatThrownBy(() -> TlsCertificate.fromPem(certificate, otherKey))
        .hasMessageContainingAll("key.pem", "does not belong");
    assertThatThrownBy(() -> TlsCertificate.fromPem(certificate, folder.resolve("missing")))
        .hasMessageContaining("NoSuchFileException");
    assertThatThrownBy(() -> TlsCertificate.fromKeyStore(empty, "secret"))
        .hasMessageContaining("exactly one private key, but has []");
    assertThatThrownBy(() -> TlsCertificate.fromKeyStore(empty, "wrong"))
        .hasMessageContaining("password");
  }

  @Test
  void a_link_from_before_the_trial_needs_a_certificate() {
    var pay = Service.running("pay", () -> "127.0.0.1:1").https();

    assertThatThrownBy(() -> FaultLink.between("app", pay))
        .hasMessageContaining("pass TlsCertificate.generate() to https(...)");
  }

  @Test
  void a_trust_store_needs_an_https_service() {
    var stack = Stack.of(Service.process("app", "java").withTrustStore());

    assertThatThrownBy(() -> Callers.open(stack, folder).close())
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("declare its dependency with .https()");
  }
}
