package dev.ordeal.harness.internal.agent;

import static dev.ordeal.harness.internal.agent.AgentCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.checkers.timeline.internal.shared.IoMeasure;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.TestNodes;
import dev.ordeal.harness.junit.RequiresContainers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the agent in a container. */
@RequiresContainers
@Tag("engine")
class AgentContainerIT {

  @Test
  void a_container_has_points_and_a_skewed_clock_also_after_a_restart(@TempDir Path folder)
      throws IOException {
    var backend =
        ContainerBackend.of(1, TestNodes.IMAGE)
            .command(
                place ->
                    List.of(AgentNode.class.getName(), place.data(), place.listen().toString()))
            .readyWhenLogged(AgentNode.READY);

    try (var on = new AgentCluster(backend, folder)) {
      assertThat(on.points.obstacle(on.node)).isEmpty();
      assertThat(on.brokenHooks()).isEmpty();
      var found = on.discover(List.of());
      on.points.audit(List.of(on.node), List.of());
      String point = "before file write at BufferedOutputStream.java";
      assertThat(on.send("buffered")).isEqualTo("done");
      assertThat(on.points.audit(List.of(on.node), List.of()))
          .containsExactly(
              new IoMeasure(IoMeasure.Kind.LINK, "any->n1", IoMeasure.Result.SEEN),
              new IoMeasure(IoMeasure.Kind.FILE, "n1/", IoMeasure.Result.SEEN));
      var hit = on.arm(point, true, Ending.THROW);
      assertThat(found).anyMatch(one -> one.name().equals(point));
      on.clocks.bump(on.node, Duration.ofDays(1));

      var processes = on.cluster.capability(Processes.class).orElseThrow();
      processes.kill(on.node);
      processes.start(on.node);

      assertThat(on.send("buffered")).startsWith("java.io.IOException: Input/output error");
      assertThat(await(hit).point()).isEqualTo(point);
      assertThat(on.times().get("Instant"))
          .isGreaterThan(System.currentTimeMillis() + Duration.ofHours(23).toMillis());
    }
  }
}
