package dev.ordeal.nemesis;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.ContainerEngine;
import dev.ordeal.harness.cluster.containers.JavaImage;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("engine")
class RealContainerFaultsIT extends RealFaults {

  @Override
  Backend backend() {
    // Skipping hides nothing: without an engine, the container conformance tests fail.
    assumeThat(ContainerEngine.problem()).isEmpty();
    return ContainerBackend.of(3, JavaImage.holding(EchoNode.class).modules("java.instrument"))
        .command(
            place -> List.of(EchoNode.class.getName(), place.listen().toString(), place.data()));
  }

  @Override
  List<Fault> more() {
    return List.of(Fault.starveFiles(Targets.named("n3"), 0));
  }
}
