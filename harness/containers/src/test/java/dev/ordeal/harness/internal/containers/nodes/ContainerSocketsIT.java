package dev.ordeal.harness.internal.containers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.containers.TestNodes;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.services.ServiceCluster;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.internal.sockets.NodeSockets;
import dev.ordeal.harness.internal.sockets.SocketSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@NeedsEngine
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "copies this machine's cat into the containers")
class ContainerSocketsIT {
  @TempDir private Path folder;

  @Test
  void a_direct_connection_is_found_with_and_without_the_hosts_proc() throws Exception {
    var site = new Site(1, folder, Files.createDirectory(folder.resolve("data")));
    var backend = TestNodes.backend(2).command(ContainerSocketsIT::onlyN2Bypasses);
    try (var cluster = (ServiceCluster) backend.open(site)) {
      var on = new ClusterDriver(cluster);
      on.sendUntilReceived(on.node(1), on.node(2), "proxied");
      on.sendUntilReceived(on.node(2), on.node(1), "direct");
      var direct = Set.of(new Link("n2", "n1"));
      var nodes =
          Map.of(
              "n1",
              ((ContainerHost) cluster.host("n1")).container(on.node(1)),
              "n2",
              ((ContainerHost) cluster.host("n1")).container(on.node(2)));

      var traffic = cluster.capability(Traffic.class).orElseThrow();
      assertThat(traffic.pastTheNetwork()).isEqualTo(direct);
      assertThat(traffic.mayMissBypass()).isFalse();

      assertThat(views(nodes))
          .as("a remote engine, and an image without cat")
          .containsOnly(NodeSockets.View.HIDDEN);

      installCat(nodes);
      assertThat(
              new SocketSample(
                      new LocalSockets(Platform.current()),
                      ContainerSockets.of(Proc.ABSENT, nodes),
                      port -> false)
                  .bypassed())
          .isEqualTo(direct);

      cluster.capability(Processes.class).orElseThrow().pause(on.node(1));
      assertThat(views(nodes)).containsOnly(NodeSockets.View.NAMESPACE);
      cluster.capability(Processes.class).orElseThrow().resume(on.node(1));
    }
  }

  private static Stream<NodeSockets.View> views(Map<String, NodeContainer> nodes) {
    return ContainerSockets.of(Proc.ABSENT, nodes).values().stream().map(NodeSockets::view);
  }

  private static List<String> onlyN2Bypasses(NodePlace place) {
    var peers = new TreeMap<>(place.peers());
    peers.replace("n1", new HostPort("n1", place.listen().port()));
    return TestNodeCommand.withClass(
        new NodePlace(
            place.name(),
            place.listen(),
            peers,
            place.data(),
            new TreeMap<>(),
            List.of(),
            List.of(),
            Optional.empty()));
  }

  /** Copies cat into the only folder on the PATH of a JavaImage. */
  private void installCat(Map<String, NodeContainer> nodes) throws IOException {
    var bin = Files.createDirectories(folder.resolve("jre/bin"));
    Files.copy(Path.of("/bin/cat"), bin.resolve("cat"));
    for (NodeContainer node : nodes.values()) {
      node.engine()
          .client()
          .copyArchiveToContainerCmd(node.id())
          .withHostResource(folder.resolve("jre").toString())
          .withRemotePath("/")
          .exec();
    }
  }
}
