package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.internal.containers.engine.Images;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests fault injection into a container that the user's project starts itself. */
@NeedsEngine
@Tag("ci")
@Tag("engine")
class RunningContainersIT {

  @Test
  void a_killed_or_paused_container_responds_again_at_its_current_port(@TempDir Path folder)
      throws Exception {
    var image = TestNodes.IMAGE.build();
    var place = new NodePlace("n1", new HostPort("0.0.0.0", 7000), new TreeMap<>(), "/data");
    try (var container = Images.container(image)) {
      container
          .withExposedPorts(7000)
          .withCommand(TestNodeCommand.withClass(place).toArray(String[]::new))
          .start();
      var backend = RunningContainers.at(7000, () -> container);
      try (var cluster = backend.open(new Site(1, folder, folder.resolve("data")))) {
        var node = cluster.nodes().get(0);
        var processes = cluster.capability(Processes.class).orElseThrow();
        var probes = cluster.capability(Probes.class).orElseThrow();
        processes.kill(node);
        assertThat(probes.node(node).answer()).isEqualTo(Answer.REFUSED);
        var network = cluster.capability(Network.class).orElseThrow();
        network.cut(Grudge.oneWay(List.of(Network.CLIENTS), List.of("n1")), Network.Cut.REFUSE);
        processes.start(node);
        processes.start(node);
        network.heal();
        processes.pause(node);
        assertThat(probes.node(node).answer()).isEqualTo(Answer.SILENT);
        processes.resume(node);
        assertThat(probes.node(node).answer()).isEqualTo(Answer.ANSWERED);
      }
    }
  }
}
