package dev.ordeal.harness.internal.containers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.containers.TestNodes;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.services.ServiceCluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;

@NeedsEngine
@Tag("ci")
class NodeContainerIT {
  @TempDir private Path folder;

  /** The container ends between the inspection and the kill, so the engine responds with 409. */
  @Test
  void killing_a_container_that_has_just_exited_succeeds_and_records_its_death() throws Exception {
    var site = new Site(1, folder, Files.createDirectory(folder.resolve("data")));
    try (var cluster = (ServiceCluster) TestNodes.backend(1).open(site)) {
      var real = ((ContainerHost) cluster.host("n1")).container(cluster.nodes().get(0));
      var engine = real.engine();
      InvocationHandler exitsFirst =
          (proxy, method, arguments) -> {
            if (method.getName().equals("killContainerCmd")) {
              real.kill();
            }
            return method.invoke(engine.client(), arguments);
          };
      var client =
          (DockerClient)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(), new Class<?>[] {DockerClient.class}, exitsFirst);
      var racing =
          new NodeContainer(
              new Engine(client, engine.api(), engine.host()),
              "n1",
              () -> new Existing(real.id()),
              new ContainerLog(folder.resolve("racing.log")));
      racing.ready();

      racing.kill();

      assertThat(racing.unexpectedDeaths())
          .extracting(Death::how)
          .containsExactly("ended with exit code 137");
      racing.closeLog();
    }
  }

  /** A handle of a container that was started before. */
  private static final class Existing extends GenericContainer<Existing> {
    private final String id;

    Existing(String id) {
      super("unused");
      this.id = id;
    }

    @Override
    public String getContainerId() {
      return id;
    }
  }
}
