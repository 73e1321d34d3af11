package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import dev.ordeal.harness.client.ErrorCodes;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ClusterDriver;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.cluster.testnode.TestNodeMain;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Helpers for running the test node program in containers. */
final class TestNodes {
  static final JavaImage IMAGE =
      JavaImage.holding(TestNodeMain.class, ErrorCodes.class, Gson.class);

  private TestNodes() {}

  static ContainerBackend backend(int nodes) {
    return ContainerBackend.of(nodes, IMAGE).command(TestNodeCommand::withClass);
  }

  /** Returns the swarm that the {@link RequiresSwarm} property names. */
  static Swarm swarm() {
    return Swarm.of(System.getProperty(RequiresSwarm.CONTEXT, "default"));
  }

  /** Asserts that a link can be cut and healed, and that a node can be killed and restarted. */
  static void judge(Cluster cluster) throws Exception {
    var on = new ClusterDriver(cluster);
    var n1 = on.node(1);
    var n2 = on.node(2);
    on.tellUntilHeard(n1, n2, "before");
    var network = cluster.capability(Network.class).orElseThrow();
    network.cut(Grudge.oneWay(List.of("n2"), List.of("n1")), Cut.BLACKHOLE);
    on.tell(n1, n2, "silenced");
    on.tellUntilHeard(n2, n1, "back");
    network.heal();
    on.tellUntilHeard(n1, n2, "after");
    assertThat(on.heard(n2)).doesNotContain("silenced");
    var processes = cluster.capability(Processes.class).orElseThrow();
    processes.kill(n2);
    assertThat(on.failure(on.begin(n2, Map.of("type", "ping"), Duration.ofSeconds(5)))).isNotNull();
    processes.start(n2);
    assertThat(on.call(n2, Map.of("type", "ping"))).containsEntry("type", "ping_ok");
    on.tellUntilHeard(n1, n2, "after the restart");
  }
}
