package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.PortsConformance;
import dev.ordeal.harness.cluster.testnode.TwoPortsMain;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@NeedsEngine
@Tag("ci")
class ContainerPortsIT extends PortsConformance {

  @Override
  protected ContainerBackend backend() {
    return ContainerBackend.of(2, JavaImage.holding(TwoPortsMain.class, NodePlace.class))
        .port("peer", 7_001)
        .command(this::command);
  }

  private List<String> command(NodePlace place) {
    return Stream.concat(Stream.of(TwoPortsMain.class.getName()), arguments(place).stream())
        .toList();
  }
}
