package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.DisksConformance;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.internal.disks.Fuse;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the disk conformance tests on the container backend. */
@NeedsEngine
@Tag("ci")
class ContainerDisksIT extends DisksConformance {
  private static final ReusedCluster STANDING = new ReusedCluster(TestNodes.backend(2).withDisks());

  @BeforeAll
  static void require() {
    Fuse.required();
  }

  @Override
  protected Backend backend(int nodes) {
    return TestNodes.backend(nodes).withDisks();
  }

  @Override
  protected Optional<ReusedCluster> standing() {
    return Optional.of(STANDING);
  }

  @AfterAll
  static void closeReusedCluster() {
    STANDING.close();
  }
}
