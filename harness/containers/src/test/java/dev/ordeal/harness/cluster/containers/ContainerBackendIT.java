package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.AccessMode;
import dev.ordeal.harness.internal.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests behaviour specific to the container backend, such as mapped ports, container logs and
 * startup failures.
 */
@Tag("ci")
@NeedsEngine
class ContainerBackendIT {
  private static final String DIRECT = "ordeal.containers.direct";

  @TempDir private Path folder;
  private Site site;

  @BeforeEach
  void make_a_site() throws IOException {
    var logs = Files.createDirectory(folder.resolve("logs"));
    site = new Site(42, logs, Files.createDirectory(folder.resolve("data")));
  }

  @AfterEach
  void forget_settings() {
    System.clearProperty(DIRECT);
  }

  @Test
  void the_log_of_a_node_has_all_its_incarnations_in_order() throws Exception {
    try (var cluster = TestNodes.backend(2).open(site)) {
      var processes = cluster.capability(Processes.class).orElseThrow();
      var n1 = cluster.nodes().get(0);
      processes.kill(n1);
      processes.start(n1);
      processes.pause(n1);
    }
    var log =
        Files.readAllLines(site.logs().resolve("n1.log")).stream()
            .map(line -> line.replaceAll("^--- \\S+ ", "--- "))
            .toList();
    assertThat(log)
        .containsSubsequence(
            "--- start 1 of n1", "--- kill n1", "--- start 2 of n1", "--- pause n1");
    // A node's output reaches the log slightly later than the harness's own entries.
    assertThat(log).containsSubsequence("--- start 1 of n1", "serving");
    assertThat(log).containsSubsequence("--- start 2 of n1", "serving");
    assertThat(log).filteredOn("serving"::equals).hasSize(2);
  }

  @Test
  void a_node_can_log_its_readiness_and_leadership() {
    var backend = TestNodes.backend(1).readyWhenLogged("serving").leaderWhenLogged("serving");
    try (var cluster = backend.open(site)) {
      var processes = cluster.capability(Processes.class).orElseThrow();
      var leadership = cluster.capability(Leadership.class).orElseThrow();
      var node = cluster.nodes().get(0);
      Awaitility.await().until(() -> leadership.leader().equals(Optional.of(node)));
      processes.kill(node);
      assertThat(leadership.leader()).isEmpty();
      processes.start(node);
      Awaitility.await().until(() -> leadership.leader().equals(Optional.of(node)));
    }
  }

  @Test
  void a_node_that_exits_at_startup_is_reported_with_its_log_tail() {
    var backend = ContainerBackend.of(1, TestNodes.IMAGE).command(place -> List.of("no.such.Main"));
    assertThatThrownBy(() -> backend.open(site))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("n1")
        .hasMessageContaining("no.such.Main");
    assertThat(site.data()).doesNotExist();
  }

  @Test
  void a_clean_exit_at_startup_is_also_a_failure_behind_mapped_ports() {
    var backend =
        ContainerBackend.of(1, TestNodes.IMAGE).command(place -> List.of("-version")).indirect();
    assertThatThrownBy(() -> backend.open(site))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("n1 ended with exit code 0 before it was ready");
  }

  @Test
  void links_that_ended_are_no_fault_of_the_system() {
    try (var cluster = TestNodes.backend(1).open(site)) {
      var deaths = cluster.capability(Deaths.class).orElseThrow();
      assertThat(deaths.broken()).isEmpty();
      var engine = Engine.find().client();
      for (var links : TestNodes.proxyContainers()) {
        engine.killContainerCmd(links.getId()).exec();
      }
      assertThat(deaths.broken())
          .hasValueSatisfying(
              why -> assertThat(why).contains("exit code 137", "engine", "run the trial again"));
    }
  }

  @Test
  void an_unexpected_exit_is_reported_with_the_log_tail() throws Exception {
    try (var cluster = TestNodes.backend(2).open(site)) {
      var on = new ClusterDriver(cluster);
      var processes = cluster.capability(Processes.class).orElseThrow();
      var deaths = cluster.capability(Deaths.class).orElseThrow();
      processes.kill(on.node(2));
      assertThat(deaths.unasked()).isEmpty();
      on.failure(on.begin(on.node(1), Map.of("type", "crash"), Duration.ofSeconds(20)));
      Awaitility.await().until(() -> !processes.alive(on.node(1)));
      assertThat(deaths.unasked())
          .singleElement()
          .asString()
          .startsWith("n1 died unexpectedly: it ended with exit code")
          .contains("told to crash");
    }
  }

  @Test
  void the_property_selects_indirect_mode_in_which_the_api_is_private_too() {
    System.setProperty(DIRECT, "false");
    try (var cluster = TestNodes.backend(1).open(site)) {
      System.clearProperty(DIRECT);

      assertThat(cluster.nodes().get(0).address().getAddress().isLoopbackAddress()).isTrue();
      assertThat(cluster.capability(AccessMode.class)).contains(AccessMode.INDIRECT);
      TestNodes.assertApiIsPrivate();
    }
  }

  @Test
  void a_node_that_never_listens_fails_at_the_start_timeout() {
    var backend =
        TestNodes.backend(1)
            .port(7001)
            .command(place -> TestNodeCommand.withClass(neverListening(place)));
    assertThatThrownBy(() -> backend.indirect().startTimeout(Duration.ofSeconds(3)).open(site))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("n1 was not ready within 3.0 s")
        .hasMessageContaining("7001");
  }

  private static NodePlace neverListening(NodePlace place) {
    return new NodePlace(
        place.name(),
        new dev.ordeal.harness.cluster.HostPort("127.0.0.1", 7002),
        place.peers(),
        place.data(),
        new TreeMap<>(),
        List.of(),
        List.of(),
        Optional.empty());
  }
}
