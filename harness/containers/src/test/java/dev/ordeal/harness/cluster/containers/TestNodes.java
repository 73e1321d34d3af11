package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Container;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Labels;
import dev.ordeal.harness.internal.containers.links.LinksContainer;
import dev.ordeal.harness.internal.ports.Listening;
import dev.ordeal.harness.internal.reaper.Ownership;
import dev.ordeal.toxiproxy.internal.gateway.GatewayMain;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Helpers for running the test node program in containers. */
public final class TestNodes {
  public static final JavaImage IMAGE = JavaImage.holding(TestNodeCommand.classes());

  private TestNodes() {}

  public static ContainerBackend backend(int nodes) {
    return ContainerBackend.of(nodes, IMAGE).command(TestNodeCommand::withClass);
  }

  /** Returns the swarm that the {@link RequiresSwarm} property names. */
  static Swarm swarm() {
    return Swarm.of(System.getProperty(RequiresSwarm.CONTEXT, "default"));
  }

  /** Returns the proxy containers of this JVM on the default engine. */
  static List<Container> proxyContainers() {
    var labels =
        Map.of(Labels.OWNER, Ownership.ofThisJvm().toString(), Labels.NODE, LinksContainer.ALIAS);
    return Engine.find().client().listContainersCmd().withLabelFilter(labels).exec();
  }

  /**
   * Asserts that only the gateway is published, on loopback, and that the API does not listen on
   * the address at which the other containers reach the proxies.
   */
  static void assertApiIsPrivate() {
    var published =
        proxyContainers().stream()
            .flatMap(container -> Arrays.stream(container.getPorts()))
            .filter(port -> port.getPublicPort() != null)
            .map(port -> port.getIp() + " " + port.getPrivatePort());
    assertThat(published).containsOnly("127.0.0.1 " + GatewayMain.PORT);

    proxyContainers().stream()
        .flatMap(container -> container.getNetworkSettings().getNetworks().values().stream())
        .filter(network -> Engine.find().isAttachedTo(String.valueOf(network.getNetworkID())))
        .map(network -> String.valueOf(network.getIpAddress()))
        .forEach(address -> {
          assertThat(Listening.at(new HostPort(address, GatewayMain.PORT))).isTrue();
          assertThat(Listening.at(new HostPort(address, GatewayMain.API.port()))).isFalse();
        });
  }

  /** Asserts that a link can be cut and healed, and that a node can be killed and restarted. */
  static void judge(Cluster cluster) throws Exception {
    var on = new ClusterDriver(cluster);
    var n1 = on.node(1);
    var n2 = on.node(2);
    on.sendUntilReceived(n1, n2, "before");
    var network = cluster.capability(Network.class).orElseThrow();
    network.cut(Grudge.oneWay(List.of("n2"), List.of("n1")), Cut.BLACKHOLE);
    on.sendMessage(n1, n2, "silenced");
    on.sendUntilReceived(n2, n1, "back");
    network.heal();
    on.sendUntilReceived(n1, n2, "after");
    assertThat(on.received(n2)).doesNotContain("silenced");
    var processes = cluster.capability(Processes.class).orElseThrow();
    processes.kill(n2);
    assertThat(on.failure(on.begin(n2, Map.of("type", "ping"), Duration.ofSeconds(5)))).isNotNull();
    processes.start(n2);
    assertThat(on.call(n2, Map.of("type", "ping"))).containsEntry("type", "ping_ok");
    on.sendUntilReceived(n1, n2, "after the restart");
  }
}
