package dev.ordeal.harness.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class of the backend conformance tests. Provides each test with an open cluster of {@link
 * dev.ordeal.harness.cluster.testnode.TestNode} nodes.
 */
abstract class Conformance {
  static final Duration LONG = Duration.ofSeconds(50);

  private final int size;
  @TempDir private Path folder;
  private boolean alone;
  Site site;
  Cluster cluster;
  ClusterDriver on;
  Node n1;
  Node n2;

  Conformance(int size) {
    this.size = size;
  }

  /** Returns the backend under test, with this number of test nodes. */
  protected abstract Backend backend(int nodes);

  /** Returns the cluster that the tests share. If empty, each test opens its own. */
  protected Optional<ReusedCluster> standing() {
    return Optional.empty();
  }

  @BeforeEach
  void open() throws IOException {
    var standing = standing();
    if (standing.isEmpty()) {
      openAlone();
      return;
    }
    cluster = standing.get().take();
    site = standing.get().site();
    use(standing.get().driver());
  }

  /** Opens a private cluster for a test that cannot share one, unless it already has one. */
  final void openAlone() throws IOException {
    if (alone) {
      return;
    }
    alone = true;
    var logs = Files.createDirectory(folder.resolve("logs"));
    site = new Site(42, logs, Files.createDirectory(folder.resolve("data")));
    cluster = backend(size).open(site);
    use(new ClusterDriver(cluster));
  }

  private void use(ClusterDriver driver) {
    on = driver;
    n1 = on.node(1);
    n2 = on.node(2);
  }

  @AfterEach
  void close() throws Exception {
    if (cluster != null && alone) {
      cluster.close();
    }
    if (standing().isPresent()) {
      standing().get().giveBack();
    }
  }

  Network network() {
    return cluster.capability(Network.class).orElseThrow();
  }

  Processes processes() {
    return cluster.capability(Processes.class).orElseThrow();
  }
}
