package dev.ordeal.harness.cluster.containers;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.PortBinding;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.containers.internal.AdoptedContainers;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.ports.LoopbackPorts;
import dev.ordeal.harness.internal.services.AdvertisingServer;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.GenericContainer;

/** Tests fault injection into a container that the user's project starts itself. */
@NeedsEngine
@Tag("ci")
class RunningContainersIT {

  /** The engine chooses the port, or the project names one, which the restart then needs. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_killed_or_paused_container_responds_again_at_its_first_port(
      boolean isFixed, @TempDir Path folder) throws Exception {
    try (var ports = new LoopbackPorts();
        var container = container(isFixed ? "" + ports.take().port() : "")) {
      container.start();
      var first = new HostPort("127.0.0.1", container.getMappedPort(7000));
      var backend = RunningContainers.at(7000, () -> container);
      try (var cluster = backend.open(new Site(1, folder, folder.resolve("data")))) {
        var node = cluster.nodes().get(0);
        var processes = cluster.capability(Processes.class).orElseThrow();
        var probes = cluster.capability(Probes.class).orElseThrow();
        processes.kill(node);
        assertThat(probes.node(node, ofSeconds(30)).answer()).isIn(Answer.REFUSED, Answer.RESET);
        if (!isFixed) {
          assertThatThrownBy(() ->
                  new ServerSocket(first.port(), 1, InetAddress.getByName(first.host())).close())
              .as("the freed port is reserved until the restart")
              .isInstanceOf(BindException.class);
        }
        var network = cluster.capability(Network.class).orElseThrow();
        network.cut(Grudge.oneWay(List.of(Network.CLIENTS), List.of("n1")), Network.Cut.REFUSE);
        processes.start(node);
        processes.start(node);
        network.heal();
        processes.pause(node);
        assertThat(probes.node(node).answer()).isEqualTo(Answer.SILENT);
        processes.resume(node);
        assertThat(probes.node(node, ofSeconds(30)).answer()).isEqualTo(Answer.ANSWERED);
        assertThat(Listening.behind(first)).isTrue();
      }
    }
  }

  @Test
  void containers_that_are_killed_together_start_again_unpaused(@TempDir Path folder)
      throws Exception {
    try (var first = container("");
        var second = container("")) {
      first.start();
      second.start();
      var backend = RunningContainers.at(7000, () -> first, () -> second);
      try (var cluster = backend.open(new Site(1, folder, folder.resolve("data")))) {
        var processes = cluster.capability(Processes.class).orElseThrow();
        var probes = cluster.capability(Probes.class).orElseThrow();
        processes.pauseTogether(cluster.nodes());
        processes.resume(cluster.nodes().get(0));
        processes.killTogether(cluster.nodes());
        assertThat(List.of(first.isRunning(), second.isRunning())).containsOnly(false);
        processes.startTogether(cluster.nodes());
        assertThat(cluster.nodes())
            .extracting(node -> probes.node(node, ofSeconds(30)).answer())
            .containsOnly(Answer.ANSWERED);
      }
    }
  }

  @Test
  void a_container_with_auto_remove_is_redirected_but_never_killed(@TempDir Path folder)
      throws Exception {
    try (var container = container("")) {
      container
          .withCreateContainerCmdModifier(command -> command.getHostConfig().withAutoRemove(true))
          .start();
      // The engine can miss the exit of a container that is restarted while it is still starting.
      var address = new HostPort("127.0.0.1", container.getMappedPort(7000));
      await().atMost(ofSeconds(120)).until(() -> Listening.behind(address));
      var runner = new AdoptedContainers(7000, List.of(() -> container), ofSeconds(30)).runner();

      ((AdvertisingServer) runner.addresses().get(0)).redirect(client -> Optional.empty());
      var backend = RunningContainers.at(7000, () -> container);
      try (var cluster = backend.open(new Site(1, folder, folder.resolve("data")))) {
        var processes = cluster.capability(Processes.class).orElseThrow();
        assertThatThrownBy(() -> processes.kill(cluster.nodes().get(0)))
            .hasMessageContaining("the container has AutoRemove");
      }

      assertThat(container.isRunning()).isTrue();
    }
  }

  /** Returns a container whose port is published on loopback; at any port, if none is given. */
  private static GenericContainer<?> container(String hostPort) {
    var place =
        new NodePlace(
            "n1",
            new HostPort("0.0.0.0", 7000),
            new TreeMap<>(),
            "/data",
            new TreeMap<>(),
            List.of(),
            List.of(),
            Optional.empty());
    var binding = PortBinding.parse("127.0.0.1:" + hostPort + ":7000");
    return Images.container(TestNodes.IMAGE.build())
        .withExposedPorts(7000)
        .withCreateContainerCmdModifier(
            command -> command.getHostConfig().withPortBindings(binding))
        .withCommand(TestNodeCommand.withClass(place).toArray(String[]::new));
  }
}
