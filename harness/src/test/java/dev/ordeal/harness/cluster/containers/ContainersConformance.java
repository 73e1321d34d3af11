package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.LinkConformance;
import dev.ordeal.harness.cluster.NodeConformance;
import dev.ordeal.harness.cluster.StandingCluster;
import java.util.Optional;
import org.junit.jupiter.api.Nested;

/**
 * Runs the link and node conformance tests on containers. Subclasses choose where the containers
 * run.
 */
abstract class ContainersConformance {

  /** Returns the backend under test, with this number of test nodes. */
  abstract Backend backend(int nodes);

  /** Returns the three-node cluster that most tests share. */
  abstract StandingCluster standing();

  @Nested
  class Links extends LinkConformance {
    @Override
    protected Backend backend(int nodes) {
      return ContainersConformance.this.backend(nodes);
    }

    @Override
    protected Optional<StandingCluster> standing() {
      return Optional.of(ContainersConformance.this.standing());
    }
  }

  @Nested
  class Nodes extends NodeConformance {
    @Override
    protected Backend backend(int nodes) {
      return ContainersConformance.this.backend(nodes);
    }

    @Override
    protected Optional<StandingCluster> standing() {
      return Optional.of(ContainersConformance.this.standing());
    }
  }
}
