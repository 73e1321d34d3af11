package dev.ordeal.harness.cluster.processes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.PacketConformance;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.cluster.processes.internal.PacketSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the packet filter conformance tests in a user namespace, even if the user is root. */
@Tag("ci")
class UserNamespacePacketsTest extends PacketConformance {
  private static final ReusedCluster STANDING =
      new ReusedCluster(ProcessBackend.of(3, TestNodes.command()).packets());

  @BeforeAll
  static void require() {
    System.setProperty(PacketSupport.USER_NAMESPACE, "true");
    var problem = PacketSupport.problem();
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
  }

  @Override
  protected ReusedCluster standing() {
    return STANDING;
  }

  @Test
  void the_relay_does_not_accept_connections_for_a_killed_node() throws Exception {
    var cluster = STANDING.take();
    var node = cluster.nodes().get(0);

    cluster.capability(Processes.class).orElseThrow().kill(node);

    var probes = cluster.capability(Probes.class).orElseThrow();
    STANDING.driver().eventually("n1 refuses", () -> probes.node(node).answer() == Answer.REFUSED);
  }

  @AfterAll
  static void close() {
    System.clearProperty(PacketSupport.USER_NAMESPACE);
    STANDING.close();
  }
}
