package dev.ordeal.harness.internal.agent;

import static dev.ordeal.harness.internal.agent.AgentCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.checkers.internal.events.IoMeasure;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.containers.TestNodes;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the agent in a container. */
@NeedsEngine
@Tag("ci")
class AgentContainerIT {

  @Test
  void a_container_has_points_and_a_skewed_clock_also_after_a_restart(@TempDir Path folder)
      throws IOException {
    var backend =
        ContainerBackend.of(1, TestNodes.IMAGE)
            .command(place ->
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

  @ParameterizedTest
  @ValueSource(strings = {IoAuditTest.PAY, "pay:7000"})
  void a_hidden_connection_of_a_container_is_noticed(String address, @TempDir Path folder)
      throws IOException {
    var server = IoAuditTest.serve();
    var app =
        Service.container("app", JavaImage.holding(IoNode.class).modules("java.net.http"))
            .arguments(IoNode.class.getName(), "${host}:${port}", address, address)
            .port(8000);
    var pay = Service.running("pay", server::getAddress).port(7000);
    try (var mixed = new AgentCluster(Stack.of(app, pay), folder)) {
      IoAuditTest.assertHiddenConnectionsAreNoticed(mixed);
    } finally {
      server.stop(0);
    }
  }
}
