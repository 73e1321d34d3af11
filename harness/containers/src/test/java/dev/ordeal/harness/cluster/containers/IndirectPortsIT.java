package dev.ordeal.harness.cluster.containers;

import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link ContainerPortsIT} in indirect mode. */
@NeedsEngine
@Tag("ci")
class IndirectPortsIT extends ContainerPortsIT {

  @Override
  protected ContainerBackend backend() {
    return super.backend().indirect();
  }
}
