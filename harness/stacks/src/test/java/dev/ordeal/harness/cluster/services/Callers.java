package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.containers.JavaImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Defines services of {@link Caller}s, and drives their clusters. */
final class Callers {
  static final JavaImage IMAGE = JavaImage.holding(Caller.class);

  private Callers() {}

  static Service process(String name) {
    return Service.java(name, Caller.class).arguments("${name}", "${host}", "${port}");
  }

  static Service container(String name, int port) {
    return Service.container(name, IMAGE)
        .arguments(Caller.class.getName(), "${name}", "${host}", "${port}")
        .port(port);
  }

  static Cluster open(Backend backend, Path folder) throws IOException {
    return backend.open(new Site(1, folder, Files.createDirectories(folder.resolve("data"))));
  }

  static Node node(Cluster cluster, String name) {
    return cluster.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findAny()
        .orElseThrow();
  }

  static String request(Cluster cluster, String node, String request) {
    return Caller.request(node(cluster, node).hostPort(), request);
  }

  static Network.Imposed refuse(Cluster cluster, String from, String to) {
    var network = cluster.capability(Network.class).orElseThrow();
    return network.cut(Grudge.oneWay(List.of(to), List.of(from)), Network.Cut.REFUSE);
  }

  /** Asserts that a node reaches another at an address, except while their link is cut. */
  static void assertProxied(Cluster cluster, String from, String address, String to) {
    assertThat(request(cluster, from, "call " + address)).isEqualTo(to);
    assertThat(cluster.capability(Traffic.class).orElseThrow().ever())
        .contains(new Grudge.Link(from, to));
    var cut = refuse(cluster, from, to);
    assertThat(request(cluster, from, "call " + address)).isEqualTo(Caller.UNREACHABLE);
    assertThat(Caller.request(node(cluster, from).direct(to), "name")).isEqualTo(to);
    cut.lift();
    assertThat(request(cluster, from, "call " + address)).isEqualTo(to);
  }

  static void restart(Cluster cluster, String name) {
    var processes = cluster.capability(Processes.class).orElseThrow();
    processes.kill(node(cluster, name));
    processes.start(node(cluster, name));
  }

  /**
   * Asserts that packets are dropped between replicas and between services, in a stack of two
   * replicas of {@code app} and a {@code db}, where {@code $NEEDS} is the address of the latter.
   */
  static void assertFiltered(Cluster cluster) {
    var probes = cluster.capability(Probes.class).orElseThrow();
    var traffic = cluster.capability(Traffic.class).orElseThrow().since(Duration.ZERO);
    String peer = node(cluster, "app-1").fill("${app-2.address}");
    for (var target : Map.of("db", "$NEEDS", "app-2", peer).entrySet()) {
      var link = new Grudge.Link("app-1", target.getKey());
      String call = "call " + target.getValue();
      assertThat(request(cluster, "app-1", call)).isEqualTo(link.to());
      assertThat(traffic.heard()).contains(link);
      Supplier<Probes.Answer> probe =
          () -> probes.links(List.of(link), 0, Duration.ofSeconds(30)).get(link).answer();
      assertThat(probe.get()).isEqualTo(Probes.Answer.ANSWERED);
      var cut = refuse(cluster, link.from(), link.to());
      assertThat(request(cluster, "app-1", call)).isEqualTo(Caller.UNREACHABLE);
      assertThat(probe.get()).isEqualTo(Probes.Answer.REFUSED);
      assertThat(request(cluster, "app-2", "call $NEEDS")).isEqualTo("db");
      cut.lift();
      assertThat(request(cluster, "app-1", call)).isEqualTo(link.to());
    }
    restart(cluster, "db");
    assertThat(request(cluster, "app-1", "call $NEEDS")).isEqualTo("db");
  }
}
