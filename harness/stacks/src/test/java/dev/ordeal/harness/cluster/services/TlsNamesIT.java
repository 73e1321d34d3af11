package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.internal.capabilities.Failovers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a link's certificate is valid for each name by which a sender can reach the service.
 */
@Tag("ci")
class TlsNamesIT {
  private static final TlsCertificate SUPPLIED = TlsCertificate.generate();

  @TempDir private Path folder;
  private HttpsServer stub;

  @BeforeEach
  void start() throws IOException {
    stub = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    stub.setHttpsConfigurator(new HttpsConfigurator(SUPPLIED.sslContext()));
    stub.start();
  }

  @AfterEach
  void stop() {
    stub.stop(0);
  }

  private Service running(String name) {
    return Service.running(name, () -> "127.0.0.1:" + stub.getAddress().getPort());
  }

  private static void assertVerified(Cluster cluster, String service, String... addresses) {
    for (int failovers = 0; failovers < 2; failovers++) {
      assertThat(addresses)
          .allSatisfy(address ->
              assertThat(Callers.request(cluster, "app", "tls " + address)).isEqualTo("verified"));
      if (failovers == 0) {
        var move =
            cluster
                .capability(Failovers.class)
                .orElseThrow()
                .moveName(Callers.node(cluster, service));
        assertThat(move.hasMoved()).as(move.observation()).isTrue();
      }
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_process_verifies_a_host_name() throws IOException {
    var services =
        List.of(
            running("pay").https().withHostName(),
            running("my_bank").withHostName().https(),
            running("mail").https(SUPPLIED).withHostName());
    var app = Callers.process("app").withTrustStore();
    for (Service one : services) {
      app = app.dependsOn(one).environment(one.name(), "${" + one.name() + ".address}");
    }
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      for (Service one : services) {
        String address = Callers.request(cluster, "app", "env " + one.name());
        assertThat(address).contains(".localhost:");
        assertVerified(cluster, one.name(), address);
      }
    }
  }

  @Test
  @NeedsEngine
  void a_container_verifies_each_name_of_a_compose_file() throws IOException {
    String text =
        """
        services:
          app:
            image: %1$s
            command: %2$s app 0.0.0.0 8080
            expose: [8080]
            links: ["pay:linked"]
          pay:
            image: %1$s
            expose: [443]
            container_name: container
            hostname: host
            networks: {default: {aliases: [api.pay.test]}}
        """
            .formatted(Callers.IMAGE.build(), Caller.class.getName());
    var stack =
        Compose.file(Files.writeString(folder.resolve("compose.yaml"), text))
            .stack("app")
            .with(running("pay").https().withHostName())
            .with("app", Service::withTrustStore);
    try (var cluster = Callers.open(stack, folder)) {
      assertVerified(
          cluster, "pay", "pay:443", "container:443", "host:443", "api.pay.test:443", "linked:443");
    }
  }
}
