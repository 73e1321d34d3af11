package dev.ordeal.systems.apis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.apis.Checkout.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the way from {@code Service.https()} to a verdict, with WireMock and the JDK's client. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class HttpsDependencyTest {
  static final Plan ERRORS = Plan.parse("http-error app->pay 503 after 0.5, 800 ms of every 1 s");

  @Test
  void an_error_after_processing_exposes_a_retry(Trial trial) throws IOException {
    try (var stub = Payments.start("https")) {
      var pay = Service.running("pay", () -> "127.0.0.1:" + stub.port()).https();
      var app = stub.checkout(pay, Mode.RETRIES).withTrustStore();
      Run run =
          stub.trial(trial, app).faults(ERRORS).time(ofSeconds(10)).recovery(ofSeconds(3)).run();

      run.assertAnomaly("repeated-effect");
      try (var files = Files.walk(run.directory())) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(new String(Files.readAllBytes(file), ISO_8859_1))
              .as(file.toString())
              .doesNotContain("PRIVATE KEY");
        }
      }
    }
  }
}
