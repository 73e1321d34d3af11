package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.RequiresContainers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests rolling deployments of containers. */
@RequiresContainers
@Tag("ci")
class ContainerDeploymentIT extends DeploymentTest {
  @Override
  Service program(String version) {
    return Service.container("app", JavaImage.holding(VersionedNode.class))
        .port(7000)
        .arguments(VersionedNode.class.getName(), "${host}", "${port}", "${data}", version);
  }

  @Test
  void a_version_that_does_not_start_leaves_the_other_replicas_running() throws Exception {
    var app =
        program("v1")
            .replicas(2)
            .version("v2", program("broken"))
            .startTimeout(Duration.ofSeconds(20));
    try (var cluster = open(app)) {
      inject("deploy app 30 s v2", cluster);

      assertThat(journal(cluster.nodes().get(1))).isEqualTo("v1");
    }
  }
}
