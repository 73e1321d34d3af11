package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.transport.SSLConfig;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.ordeal.harness.internal.containers.engine.EngineDiagnosis;
import dev.ordeal.harness.internal.containers.engine.EngineDiagnosisTest;
import dev.ordeal.harness.internal.containers.engine.EngineSettings;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the diagnosis of a container engine that is configured for TLS, which runs before
 * Testcontainers connects.
 */
class EngineBehindTlsTest {
  private static final char[] PASSWORD = "of-a-test".toCharArray();

  /** A folder of empty certificate files; each test supplies the actual TLS configuration. */
  @TempDir private static Path folder;

  private static SSLContext own;
  private static HttpsServer engine;

  @BeforeAll
  static void start() throws Exception {
    for (String file : List.of("ca.pem", "cert.pem", "key.pem")) {
      Files.createFile(folder.resolve(file));
    }
    own = context(keys());
    engine = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    engine.setHttpsConfigurator(new HttpsConfigurator(own));
    engine.createContext(
        "/version",
        exchange -> {
          var response = "{\"ApiVersion\":\"1.41\"}".getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, response.length);
          exchange.getResponseBody().write(response);
          exchange.close();
        });
    engine.start();
  }

  @AfterAll
  static void stop() {
    engine.stop(0);
  }

  private static KeyStore keys() throws Exception {
    var file = folder.resolve("keys.p12");
    var options =
        "-genkeypair -keyalg EC -alias engine -dname CN=engine -ext san=ip:127.0.0.1"
            + " -storetype PKCS12 -storepass of-a-test -keystore";
    var words = new ArrayList<String>();
    words.add(Path.of(System.getProperty("java.home"), "bin/keytool").toString());
    words.addAll(List.of(options.split(" ")));
    words.add(file.toString());
    assertThat(new ProcessBuilder(words).redirectError(Redirect.DISCARD).start().waitFor())
        .isZero();
    return KeyStore.getInstance(file.toFile(), PASSWORD);
  }

  /** Returns a TLS context that presents these keys and trusts peers that have them. */
  private static SSLContext context(KeyStore keys) throws Exception {
    var shown = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    shown.init(keys, PASSWORD);
    var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trusted.init(keys);
    var context = SSLContext.getInstance("TLS");
    context.init(shown.getKeyManagers(), trusted.getTrustManagers(), null);
    return context;
  }

  private static Optional<String> wrongChoice(String host, Path certificates, SSLConfig read) {
    var environment =
        Map.of(
            "DOCKER_HOST", host, "DOCKER_TLS_VERIFY", "1", "DOCKER_CERT_PATH", "" + certificates);
    var settings = new EngineSettings(environment, Map.of(), () -> read);
    return new EngineDiagnosis(settings, List.of(), Optional.empty()).wrongChoice();
  }

  private static String host() {
    return "tcp://127.0.0.1:" + engine.getAddress().getPort();
  }

  @Test
  void an_engine_with_matching_certificates_is_accepted() {
    assertThat(wrongChoice(host(), folder, () -> own)).isEmpty();
  }

  @Test
  void a_certificate_mismatch_is_reported_with_the_certificate_folder() {
    assertThat(wrongChoice(host(), folder, SSLContext::getDefault).orElseThrow())
        .contains("uses TLS, but the handshake failed with the certificates in DOCKER_CERT_PATH=");
  }

  @Test
  void missing_certificates_are_reported_before_any_request() {
    var nowhere = folder.resolve("nowhere");
    assertThat(wrongChoice(host(), nowhere, () -> own).orElseThrow())
        .contains("DOCKER_CERT_PATH=" + nowhere + " has no ca.pem, cert.pem, key.pem");
  }

  @Test
  void a_plaintext_engine_is_reported_with_the_variable_to_unset() throws IOException {
    var host = EngineDiagnosisTest.engine("HTTP/1.1 400 Bad Request\r\n\r\n400 Bad Request");
    assertThat(wrongChoice(host, folder, () -> own).orElseThrow())
        .contains(host + " does not use TLS, but DOCKER_TLS_VERIFY is set: unset it");
  }
}
