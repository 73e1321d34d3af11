package dev.ordeal.harness.internal.containers.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reading the key formats that OpenSSL writes. */
class CertificateFolderTest {
  @TempDir private Path folder;

  private int openssl(String arguments) throws IOException, InterruptedException {
    return new ProcessBuilder(("openssl " + arguments).split(" "))
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(Redirect.DISCARD)
        .start()
        .waitFor();
  }

  @ParameterizedTest
  @CsvSource({
    "genpkey -algorithm RSA -out key.pem, BEGIN PRIVATE KEY",
    "genrsa -traditional -out key.pem 2048, BEGIN RSA PRIVATE KEY",
    "ecparam -genkey -name prime256v1 -out key.pem, BEGIN EC PRIVATE KEY"
  })
  void both_sides_of_a_connection_authenticate(String generate, String format) throws Exception {
    assumeTrue(
        Platform.current().program("openssl").isPresent() && openssl(generate) == 0,
        "install OpenSSL 3");
    assertThat(folder.resolve("key.pem")).content().contains(format);
    assertThat(openssl("req -x509 -key key.pem -subj /CN=engine -out cert.pem")).isZero();
    Files.copy(folder.resolve("cert.pem"), folder.resolve("ca.pem"));
    var tls = new CertificateFolder(folder).getSSLContext();
    var loopback = InetAddress.getLoopbackAddress();

    try (var server =
            (SSLServerSocket) tls.getServerSocketFactory().createServerSocket(0, 0, loopback);
        var client = tls.getSocketFactory().createSocket(loopback, server.getLocalPort())) {
      server.setNeedClientAuth(true);
      var served = CompletableFuture.runAsync(() -> greet(server));

      assertThat(client.getInputStream().read()).isEqualTo(1);
      client.shutdownOutput();
      served.join();
    }
  }

  private static void greet(SSLServerSocket server) {
    try (var accepted = server.accept()) {
      accepted.getOutputStream().write(1);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  void an_unreadable_file_is_rejected_with_the_required_files() throws IOException {
    Files.writeString(folder.resolve("cert.pem"), "");

    assertThatThrownBy(new CertificateFolder(folder)::getSSLContext)
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining(folder.toString())
        .hasMessageContaining("an unencrypted key.pem");
  }
}
