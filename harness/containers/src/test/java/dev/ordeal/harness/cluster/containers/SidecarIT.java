package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.PortBinding;
import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.containers.sidecars.Sidecar;
import dev.ordeal.harness.internal.containers.sidecars.SidecarImage;
import dev.ordeal.harness.internal.ports.Listening;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

/** Tests the sidecars of {@code packets()} with unusual nodes, images and failures. */
@Tag("ci")
@NeedsEngine
class SidecarIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void a_user_defined_container_keeps_its_mapped_port_and_a_lost_sidecar_is_reported()
      throws Exception {
    var image = TestNodes.IMAGE.build();
    Map<String, GenericContainer<?>> containers = new ConcurrentHashMap<>();
    var backend =
        ContainerBackend.of(
                2,
                place -> {
                  var container = Images.container(image);
                  containers.put(place.name(), container.withExposedPorts(7000));
                  container.withCreateContainerCmdModifier(command ->
                      command
                          .getHostConfig()
                          .withPortBindings(PortBinding.parse("127.0.0.1::7000")));
                  return container;
                })
            .command(TestNodeCommand::withClass)
            .packets();
    try (var standing = new ReusedCluster(backend)) {
      var cluster = standing.take();
      var on = new ClusterDriver(cluster);
      var processes = cluster.capability(Processes.class).orElseThrow();
      processes.kill(on.node(1));
      cluster.capability(Storage.class).orElseThrow().erase(on.node(1));
      processes.start(on.node(1));
      on.sendUntilReceived(on.node(2), on.node(1), "to a new container");
      var n1 = containers.get("n1");
      assertThat(Listening.at(new HostPort(n1.getHost(), n1.getMappedPort(7000)))).isTrue();

      var mode = n1.getContainerInfo().getHostConfig().getNetworkMode();
      Engine.find().client().killContainerCmd(mode.substring(Sidecar.MODE.length())).exec();

      var deaths = cluster.capability(Deaths.class).orElseThrow();
      await().atMost(TIMEOUT).until(() -> deaths.broken().isPresent());
      var network = cluster.capability(Network.class).orElseThrow();
      var apart = Grudge.between(List.of(List.of("n1"), List.of("n2")));
      assertThatIllegalStateException()
          .isThrownBy(() -> network.cut(apart, Cut.BLACKHOLE))
          .withMessageContaining("the network sidecar of n1 has exited");
    }
  }

  @Test
  void an_image_without_bash_is_rejected_with_the_setting_to_change() {
    System.setProperty(SidecarImage.SETTING, TestNodes.IMAGE.build());
    try (var standing = new ReusedCluster(TestNodes.backend(1).packets())) {
      assertThatThrownBy(standing::take)
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining("must have bash and iptables")
          .hasMessageContaining("-Dordeal.packets.image");
    } finally {
      System.clearProperty(SidecarImage.SETTING);
    }
  }
}
