package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.LinkConformance;
import dev.ordeal.harness.cluster.NodeConformance;
import dev.ordeal.harness.cluster.SimultaneousKillConformance;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the link and node conformance tests on the process backend. */
@Tag("ci")
class ProcessConformanceTest {

  @Nested
  class Links extends LinkConformance {
    @Override
    protected Backend backend(int nodes) {
      return ProcessBackend.of(nodes, TestNodes.command());
    }
  }

  @Nested
  class Kills extends SimultaneousKillConformance {
    @Override
    protected Backend backend(int nodes) {
      return ProcessBackend.of(nodes, TestNodes.command());
    }
  }

  @Nested
  class Nodes extends NodeConformance {
    @Override
    protected Backend backend(int nodes) {
      return ProcessBackend.of(nodes, TestNodes.command());
    }
  }
}
