package dev.ordeal.systems.apis;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;

import com.github.tomakehurst.wiremock.WireMockServer;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A stub of the payment service of a {@link Checkout}.
 *
 * @param scheme http or https for WireMock, and grpc or grpcs for grpc-java
 * @param charges returns the id of each charge
 */
record Payments(String scheme, int port, Supplier<List<String>> charges, Runnable stop)
    implements AutoCloseable {

  static Payments start(String scheme) throws IOException {
    if (scheme.startsWith("grpc")) {
      return GrpcPayments.start(scheme);
    }
    var stub =
        new WireMockServer(options().bindAddress("127.0.0.1").dynamicPort().dynamicHttpsPort());
    stub.start();
    stub.stubFor(post(anyUrl()).willReturn(ok("charged")));
    return new Payments(
        scheme,
        scheme.equals("https") ? stub.httpsPort() : stub.port(),
        () ->
            stub.getAllServeEvents().stream()
                .map(event -> event.getRequest().getUrl().substring(1))
                .toList(),
        stub::stop);
  }

  boolean isTls() {
    return scheme.endsWith("s");
  }

  /** Returns the service, without a declaration of its protocol. */
  Service running() {
    return Service.running("pay", () -> "127.0.0.1:" + port);
  }

  /** Returns an application process that calls the given declaration of this stub. */
  Service checkout(Service pay, Checkout.Mode mode) {
    return configured(Service.java("app", Checkout.class), pay, mode);
  }

  Service configured(Service app, Service pay, Checkout.Mode mode) {
    return app.dependsOn(pay)
        .arguments("${host}", "${port}", scheme + "://${pay.address}", mode.name())
        .readyAt("/");
  }

  /** Returns a trial in which each acknowledged order must be charged exactly once. */
  Trial trial(Trial trial, Service app) {
    var orders =
        Actions.of("order", (http, id) -> http.post("/" + id))
            .eventually(Effect.exactlyOnce(() -> charges.get()))
            .quietPeriod(Duration.ofMillis(300));
    return trial.on(Stack.of(app)).workload(orders);
  }

  @Override
  public void close() {
    stop.run();
  }
}
