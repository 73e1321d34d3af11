package dev.ordeal.nemesis;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Jvms;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.junit.RequiresContainers;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Injects the faults of real nodes into containers. */
@RequiresContainers
@Tag("ci")
class RealContainerFaultsIT extends RealFaults {

  @Override
  Backend backend() {

    return ContainerBackend.of(3, JavaImage.holding(EchoNode.class).modules("java.instrument"))
        .command(
            place -> List.of(EchoNode.class.getName(), place.listen().toString(), place.data()));
  }

  @Override
  void assumePermitted(Fault fault) {
    boolean entersTheContainer =
        Set.of("stall", "exhaust-heap", "starve-files").contains(fault.inject());
    var jvms = cluster().capability(Jvms.class).orElseThrow();
    assumeTrue(
        !entersTheContainer || jvms.obstacle(Jvms.Deed.STALL, node(1)).isEmpty(),
        fault.inject() + " needs the container's processes: run as root with a local engine");
  }

  @Override
  List<Fault> more() {
    return List.of(Fault.starveFiles(Targets.named("n3"), 0));
  }
}
