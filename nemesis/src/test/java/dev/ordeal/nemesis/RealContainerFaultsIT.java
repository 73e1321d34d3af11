package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.junit.RequiresContainers;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Injects the faults of real nodes into containers. */
@RequiresContainers
@Tag("engine")
class RealContainerFaultsIT extends RealFaults {

  @Override
  Backend backend() {

    return ContainerBackend.of(3, JavaImage.holding(EchoNode.class).modules("java.instrument"))
        .command(
            place -> List.of(EchoNode.class.getName(), place.listen().toString(), place.data()));
  }

  @Override
  List<Fault> more() {
    return List.of(Fault.starveFiles(Targets.named("n3"), 0));
  }
}
