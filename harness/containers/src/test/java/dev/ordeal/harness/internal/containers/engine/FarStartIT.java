package dev.ordeal.harness.internal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.containers.TestNodes;
import dev.ordeal.harness.internal.containers.swarm.ContainerCleanup;
import java.io.InputStream;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.images.builder.Transferable;

/** Otherwise only the tests of a swarm would use these internals of Testcontainers. */
@NeedsEngine
@Tag("ci")
class FarStartIT {
  @Test
  void a_container_is_configured_and_known_to_its_object() {
    var engine = Engine.find();
    String cluster = UUID.randomUUID().toString();
    var container = Images.container(TestNodes.IMAGE.build());
    container.withCommand("-version").withLabels(Labels.ofCluster(cluster));
    container.withEnv("GREETING", "hello").withCopyToContainer(Transferable.of("x"), "/copied");
    try {
      new FarStart(container, engine.client()).run();

      assertThat(container.getContainerInfo().getConfig().getEnv()).contains("GREETING=hello");
      byte[] copied = container.copyFileFromContainer("/copied", InputStream::readAllBytes);
      assertThat(copied).containsExactly('x');
    } finally {
      ContainerCleanup.remove(List.of(engine), cluster);
    }
  }
}
