package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.DisksConformance;
import dev.ordeal.harness.internal.disks.Fuse;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** Runs the disk conformance tests on the process backend. */
@Timeout(180)
@Tag("ci")
class ProcessDisksTest extends DisksConformance {

  @BeforeAll
  static void require() {
    Fuse.required();
  }

  @Override
  protected Backend backend(int nodes) {
    return ProcessBackend.of(nodes, TestNodes.command()).withDisks();
  }
}
