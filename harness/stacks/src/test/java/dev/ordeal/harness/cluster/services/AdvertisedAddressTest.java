package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.internal.sockets.ProxiedLinks;
import dev.ordeal.harness.internal.sockets.SocketWatch;
import dev.ordeal.harness.internal.supervision.LinkMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class AdvertisedAddressTest {
  private static final Service DB =
      Callers.process("db").environment("SELF", "${advertised.address}");
  private static final Service APP =
      Callers.process("app")
          .replicas(2)
          .dependsOn(DB)
          .environment("DB", "${db.advertised.address}");

  @TempDir private Path folder;

  @Test
  void each_sender_reaches_an_advertised_address_through_its_own_link() throws IOException {
    assumeTrue(whyNoOwners().isEmpty(), whyNoOwners());
    try (var cluster = Callers.open(Stack.of(APP), folder)) {
      var address = Callers.request(cluster, "db", "env SELF");
      assertThat(Callers.request(cluster, "app-1", "env DB")).isEqualTo(address);

      Callers.restart(cluster, "db");
      Callers.assertProxied(cluster, "app-1", address, "db");
      Callers.refuse(cluster, "app-1", "db");
      assertThat(Callers.request(cluster, "app-2", "call " + address)).isEqualTo("db");
      assertThat(Callers.request(cluster, "db", "call " + address)).isEqualTo("db");
      Callers.refuse(cluster, Network.CLIENTS, "db");
      assertThat(Caller.request(address, "name")).as("an observer").isEqualTo("db");

      Callers.request(cluster, "app-2", "hold " + address);
      assertThat(cluster.capability(Traffic.class).orElseThrow().pastTheNetwork()).isEmpty();
      assertThat(unattributed(cluster, "db")).isZero();
    }
  }

  @Test
  void the_clients_reach_the_advertised_address_of_the_first_service_through_their_link()
      throws IOException {
    try (var cluster = Callers.open(Stack.of(DB), folder)) {
      var address = Callers.request(cluster, "db", "env SELF");
      assertThat(Caller.request(address, "name")).isEqualTo("db");
      assertThat(cluster.capability(Traffic.class).orElseThrow().ever())
          .contains(new Link(Network.CLIENTS, "db"));

      Callers.refuse(cluster, Network.CLIENTS, "db");
      assertThat(Caller.request(address, "name")).isEqualTo(Caller.UNREACHABLE);
    }
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void a_connection_of_an_unknown_sender_is_served_and_counted() throws Exception {
    try (var cluster = Callers.open(Stack.of(DB), folder)) {
      var address = Callers.request(cluster, "db", "env SELF").replace(':', '/');
      var script = "exec 3<>/dev/tcp/" + address + "; echo name >&3; head -n 1 <&3";
      var unknownSender = new ProcessBuilder("bash", "-c", script).start();

      assertThat(unknownSender.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(unknownSender.getInputStream()).hasContent("db");
      assertThat(unattributed(cluster, "db")).isOne();
    }
  }

  @Test
  void the_only_sender_is_routed_on_any_system() throws IOException {
    try (var cluster =
        Callers.open(
            Stack.of(Callers.process("app").dependsOn(DB, Callers.process("other"))), folder)) {
      Callers.assertProxied(cluster, "app", Callers.request(cluster, "db", "env SELF"), "db");
      assertThat(unattributed(cluster, "db")).isZero();
    }
  }

  @Test
  void several_senders_are_routed_or_the_obstacle_is_named() throws Exception {
    try (var cluster = Callers.open(Stack.of(APP), folder);
        var watch =
            SocketWatch.start(
                cluster
                    .capability(LinkMonitor.Source.class)
                    .map(ProxiedLinks.class::cast)
                    .orElseThrow(),
                Set.of())) {
      assertThat(Callers.request(cluster, "app-2", "call $DB")).isEqualTo("db");

      var use =
          watch.finish().stream()
              .filter(one -> one.from().equals("app-2") && one.to().equals("db"))
              .findFirst()
              .orElseThrow();
      assertThat(use.isUsed()).isEqualTo(whyNoOwners().isEmpty());
      assertThat(use.sideChannel()).contains(whyNoOwners());
    }
  }

  @Test
  void connections_that_close_before_the_lookup_are_delivered_through_a_link() throws IOException {
    assumeTrue(whyNoOwners().isEmpty(), whyNoOwners());
    try (var cluster = Callers.open(Stack.of(APP), folder)) {
      var command = "tell " + Callers.request(cluster, "db", "env SELF") + " ";
      for (int i = 0; i < 5; i++) {
        var file = folder.resolve("told-" + i);
        Callers.request(cluster, "app-1", command);
        Callers.request(cluster, "app-1", command + "write " + file);
        await().atMost(1, TimeUnit.MINUTES).until(() -> Files.exists(file));
      }

      assertThat(unattributed(cluster, "db")).isZero();
      assertThat(cluster.capability(Traffic.class).orElseThrow().ever())
          .contains(new Link("app-1", "db"));
    }
  }

  @Test
  void such_connections_between_peers_are_delivered_and_are_no_bypass() throws IOException {
    assumeTrue(whyNoOwners().isEmpty(), whyNoOwners());
    try (var cluster = Callers.open(Stack.of(DB.replicas(2)), folder)) {
      var command = "tell " + Callers.request(cluster, "db-1", "env SELF") + " write ";
      for (int i = 0; i < 5; i++) {
        var file = folder.resolve("told-" + i);
        Callers.request(cluster, "db-2", command + file);
        await().atMost(1, TimeUnit.MINUTES).until(() -> Files.exists(file));
      }

      assertThat(unattributed(cluster, "db-1")).isZero();
    }
  }

  private static String whyNoOwners() {
    return new LocalSockets(Platform.current()).failure();
  }

  private static long unattributed(Cluster cluster, String node) {
    return cluster
        .capability(LinkMonitor.Source.class)
        .map(ProxiedLinks.class::cast)
        .orElseThrow()
        .unattributed(node);
  }
}
