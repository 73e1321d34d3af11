package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.LifecycleConformance;
import dev.ordeal.harness.cluster.PacketConformance;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.cluster.SimultaneousKillConformance;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.cluster.testnode.TestNodeMain;
import dev.ordeal.harness.internal.classpath.CodeSources;
import dev.ordeal.testing.TestHosts;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** Runs the conformance tests of nodes and packet filters on three SSH hosts without a JVM. */
@Tag("ci")
@EnabledIf(value = TestHosts.ARE_UP, disabledReason = TestHosts.MISSING)
class HostsConformanceTest {
  private static final ReusedCluster STANDING = new ReusedCluster(onHosts(3));

  private static Backend onHosts(int nodes) {
    var command =
        JavaCommand.of(TestNodeMain.class)
            .classPath(CodeSources.classPath(TestNodeCommand.classes()))
            .arguments(TestNodeCommand::arguments);
    return ProcessBackend.of(nodes, command).on(EchoNodes.HOSTS);
  }

  @AfterAll
  static void close() {
    STANDING.close();
  }

  @Nested
  class Kills extends SimultaneousKillConformance {
    @Override
    protected Backend backend(int nodes) {
      return onHosts(nodes);
    }

    @Override
    protected Optional<ReusedCluster> standing() {
      return Optional.of(STANDING);
    }
  }

  @Nested
  class Nodes extends LifecycleConformance {
    @Override
    protected Backend backend(int nodes) {
      return onHosts(nodes);
    }

    @Override
    protected Optional<ReusedCluster> standing() {
      return Optional.of(STANDING);
    }
  }

  @Nested
  class Packets extends PacketConformance {
    @Override
    protected ReusedCluster standing() {
      return STANDING;
    }
  }
}
