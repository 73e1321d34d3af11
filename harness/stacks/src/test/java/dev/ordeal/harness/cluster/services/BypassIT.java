package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.internal.sockets.ProxiedLinks;
import dev.ordeal.harness.internal.sockets.SocketWatch;
import dev.ordeal.harness.internal.supervision.LinkMonitor;
import dev.ordeal.history.Op;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** Tests that connections past the links are found for containers, also after they have closed. */
@NeedsEngine
@Tag("ci")
class BypassIT {
  @TempDir private Path folder;

  private static GenericContainer<?> database() {
    return new GenericContainer<>(Callers.IMAGE.build())
        .withCommand(Caller.class.getName(), "db", "0.0.0.0", "7001")
        .withExposedPorts(7001)
        .waitingFor(Wait.forLogMessage("listening\\s*", 1));
  }

  private static SocketWatch watch(Cluster cluster) {
    return SocketWatch.start(
        cluster.capability(LinkMonitor.Source.class).map(ProxiedLinks.class::cast).orElseThrow(),
        Set.of());
  }

  private static List<String> bypassed(SocketWatch watch) throws InterruptedException {
    return watch.finish().stream()
        .filter(use -> !use.directPorts().isEmpty())
        .map(use -> use.from() + "->" + use.to())
        .toList();
  }

  @Test
  void one_short_connection_between_containers_is_found() throws Exception {
    var app = Callers.container("app", 7000).dependsOn(Callers.container("db", 7001));
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      for (String address : List.of("db.node:7001", "db:7001")) {
        try (var watch = watch(cluster)) {
          assertThat(Callers.request(cluster, "app", "call " + address)).isEqualTo("db");
          assertThat(Caller.request(Callers.node(cluster, "app").direct("db"), "name"))
              .isEqualTo("db");

          assertThat(bypassed(watch))
              .isEqualTo(address.startsWith("db:") ? List.of() : List.of("app->db"));
        }
      }
    }
  }

  @Test
  void one_connection_that_ends_with_a_reset_is_noticed() throws Exception {
    var app = Callers.container("app", 7000).dependsOn(Callers.container("db", 7001));
    try (var cluster = Callers.open(Stack.of(app), folder)) {
      for (String address : List.of("db:7001", "db.node:7001")) {
        try (var watch = watch(cluster)) {
          assertThat(Callers.request(cluster, "app", "reset " + address)).isEqualTo("app");
          assertThat(Caller.request(Callers.node(cluster, "app").direct("db"), "name"))
              .isEqualTo("db");

          assertThat(watch.finish())
              .filteredOn(use -> use.from().equals("app") && use.sideChannel().contains("ARP"))
              .hasSize(address.startsWith("db:") ? 0 : 1);
        }
      }
    }
  }

  @Test
  void a_process_that_resets_its_connections_to_a_container_is_noticed() throws Exception {
    try (var db = database()) {
      var app = Callers.process("app").dependsOn(Service.container("db", db));
      try (var cluster = Callers.open(Stack.of(app), folder);
          var watch = watch(cluster)) {
        var network = db.getContainerInfo().getNetworkSettings().getNetworks();
        String address = network.values().iterator().next().getIpAddress() + ":7001";

        watch.record(Op.invoke("load"));
        Callers.request(cluster, "app", "resets " + address);

        assertThat(watch.finish())
            .filteredOn(use -> use.from().equals("app"))
            .anyMatch(use -> use.strays().recurs() || !use.directPorts().isEmpty());
      }
    }
  }

  @Test
  void the_port_mapper_of_the_engine_is_no_bypass() throws Exception {
    try (var db = database()) {
      db.start();
      var app =
          Callers.process("app")
              .dependsOn(Service.container("db", db))
              .environment("DB", "${db.address}");
      try (var cluster = Callers.open(Stack.of(app), folder);
          var watch = watch(cluster)) {
        watch.record(Op.invoke("load"));
        for (int i = 0; i < 500; i++) {
          assertThat(Callers.request(cluster, "app", "call $DB")).isEqualTo("db");
        }

        assertThat(watch.finish())
            .filteredOn(use -> use.from().equals("app"))
            .singleElement()
            .matches(use -> !use.strays().recurs());
      }
    }
  }

  @Test
  void a_process_that_uses_a_published_port_is_found() throws Exception {
    try (var db = database()) {
      db.start();
      try (var cluster =
              Callers.open(
                  Stack.of(Callers.process("app").dependsOn(Service.container("db", db))), folder);
          var watch = watch(cluster)) {
        Callers.request(cluster, "app", "hold " + db.getHost() + ":" + db.getFirstMappedPort());

        assertThat(bypassed(watch)).containsExactly("app->db");
      }
    }
  }
}
