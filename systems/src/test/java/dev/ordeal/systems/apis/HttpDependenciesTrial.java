package dev.ordeal.systems.apis;

import static dev.ordeal.systems.apis.HttpsDependencyTest.ERRORS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.services.FaultLink;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.cluster.services.TlsCertificate;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.apis.Checkout.Mode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests trials of an application whose dependency is WireMock or a gRPC server. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class HttpDependenciesTrial {
  private static String finding(Run run, String code) {
    assertThatThrownBy(run::assertValid).isInstanceOf(InconclusiveError.class);
    assertThat(run.verdict().evidence().causes().stream().map(Gap::code)).contains(code);
    return String.join("\n", run.verdict().evidence().gaps());
  }

  private static Service app(Payments stub, Mode mode) {
    return stub.isTls()
        ? stub.checkout(stub.running().https(), mode).withTrustStore()
        : stub.checkout(stub.running().http(), mode);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "grpcs"})
  void a_correct_application_meets_every_fault(String scheme, Trial trial) throws IOException {
    try (var stub = Payments.start(scheme)) {
      stub.trial(trial, app(stub, Mode.CORRECT))
          .faults(Plan.dependenciesOf("app"))
          .time(ofSeconds(30))
          .run()
          .assertValid();
    }
  }

  @Test
  void a_lost_response_exposes_a_retry(Trial trial) throws IOException {
    try (var stub = Payments.start("grpc")) {
      stub.trial(trial, app(stub, Mode.RETRIES))
          .faults(Plan.parse("lose-responses app->pay 0.5, 800 ms of every 1 s"))
          .time(ofSeconds(4))
          .recovery(ofSeconds(5))
          .run()
          .assertAnomaly("repeated-effect");
    }
  }

  /** The wait is longer than WireMock's idle timeout of 30 s. */
  @Test
  void a_request_without_a_timeout_hangs(Trial trial) throws IOException {
    try (var stub = Payments.start("http")) {
      Run run =
          stub.trial(trial, app(stub, Mode.NO_TIMEOUT))
              .faults(Plan.parse("silence app->pay requests, once for 2 s after 3 s"))
              .time(ofSeconds(7))
              .recovery(ofSeconds(50))
              .run();

      run.assertAnomaly("hung-call");
      assertThat(run.verdict().counts()).containsOnlyKeys("hung-call");
    }
  }

  @Test
  void undeclared_grpc_is_named_with_its_fix(Trial trial) throws IOException {
    try (var stub = Payments.start("grpc")) {
      Run run =
          stub.trial(trial, stub.checkout(stub.running(), Mode.CORRECT))
              .faults(Plan.dependenciesOf("app"))
              .time(ofSeconds(20))
              .recovery(ofSeconds(20))
              .run();

      assertThat(finding(run, "link-unplanned:app->pay")).contains("declare pay with .http()");
      assertThat(run.verdict().evidence().causes()).hasSize(1);
    }
  }

  @Test
  void a_list_ends_after_its_baseline_if_http_is_undeclared(Trial trial) throws IOException {
    try (var stub = Payments.start("http")) {
      Run run =
          stub.trial(trial, stub.checkout(stub.running(), Mode.CORRECT)).allExperiments().run();

      assertThatThrownBy(run::assertValid)
          .isInstanceOf(InconclusiveError.class)
          .hasMessageContaining("declare pay with .http()");
      assertThat(run.verdict().evidence().causes())
          .extracting(Gap::code)
          .containsExactly("link-unplanned:app->pay");
      assertThat(run.experiments().stream().skip(1))
          .isNotEmpty()
          .allMatch(one -> one.status() == ExperimentResult.Status.NOT_RUN);
    }
  }

  @Test
  void undeclared_tls_is_named_with_its_fix(Trial trial) throws IOException {
    try (var stub = Payments.start("grpcs");
        var spare = Payments.start("grpcs")) {
      // An unused HTTPS service makes the application trust the stub's own certificate.
      var other = Service.running("other", () -> "127.0.0.1:" + spare.port());
      var app = stub.checkout(stub.running().http(), Mode.CORRECT).withTrustStore();
      Run run =
          stub.trial(trial, app)
              .on(Stack.of(app, other.https(GrpcPayments.certificate())))
              .faults(Plan.dependenciesOf("app"))
              .time(ofSeconds(15))
              .run();

      assertThat(finding(run, "link-untested:app->pay"))
          .contains("app->pay carries TLS: declare pay with .https()");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"https", "grpcs"})
  void a_missing_trust_store_is_named_with_its_fix(String scheme, Trial trial) throws IOException {
    try (var stub = Payments.start(scheme)) {
      var untrusting = stub.checkout(stub.running().https(), Mode.CORRECT);
      var brief = stub.trial(trial, untrusting).faults(ERRORS).time(ofSeconds(3));

      assertThatThrownBy(() -> brief.recovery(ofSeconds(5)).run().assertValid())
          .hasMessageContaining("app never accepted the certificate")
          .hasMessageContaining(".withTrustStore()");
    }
  }

  @Test
  @RequiresContainers
  void a_container_verifies_the_name_in_a_supplied_certificate(Trial trial, @TempDir Path folder)
      throws Exception {
    try (var stub = Payments.start("https")) {
      var pay = stub.running().https(certificateForPay(folder));
      var image = Service.container("app", JavaImage.of(Checkout.class)).port(8080);
      stub.trial(trial, stub.configured(image, pay, Mode.CORRECT).withTrustStore())
          .faults(Plan.dependenciesOf("app"))
          .time(ofSeconds(30))
          .run()
          .assertValid();
    }
  }

  /** Unlike a generated certificate, this one is not valid for the host of the proxies. */
  private static TlsCertificate certificateForPay(Path folder) throws Exception {
    Path store = folder.resolve("pay.p12");
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keystore", store.toString(), "-storepass", "secret"));
    command.addAll(List.of("-keyalg", "EC", "-dname", "CN=pay", "-ext", "san=dns:pay"));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    return TlsCertificate.fromKeyStore(store, "secret");
  }

  @Test
  void an_application_in_this_jvm_uses_a_link_from_before_the_trial(Trial trial) throws Exception {
    var certificate = TlsCertificate.generate();
    var before = SSLContext.getDefault();
    SSLContext.setDefault(certificate.sslContext());
    try (var stub = Payments.start("https");
        var link = FaultLink.between("app", stub.running().https(certificate))) {
      var pay = URI.create("https://" + link.address());
      var app = new Checkout(new InetSocketAddress("127.0.0.1", 0), pay, Mode.RETRIES);
      try {
        var brief =
            stub.trial(trial, Service.running("app", app::address).dependsOn(link))
                .faults(ERRORS)
                .time(ofSeconds(4))
                .recovery(ofSeconds(5));
        brief.run().assertAnomaly("repeated-effect");
      } finally {
        app.stop();
      }
    } finally {
      SSLContext.setDefault(before);
    }
  }
}
