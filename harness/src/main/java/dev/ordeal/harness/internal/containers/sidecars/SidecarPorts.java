package dev.ordeal.harness.internal.containers.sidecars;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.DockerClientDelegate;
import com.github.dockerjava.api.command.InspectContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Ports;
import java.util.function.Supplier;
import org.testcontainers.containers.GenericContainer;

/**
 * Reports the ports that a {@link Sidecar} publishes as the ports of its node. Testcontainers' wait
 * strategies and {@code getMappedPort} then work for a user-defined container.
 */
final class SidecarPorts extends DockerClientDelegate {
  private final DockerClient client;
  private final Supplier<Ports> published;

  private SidecarPorts(DockerClient client, Supplier<Ports> published) {
    this.client = client;
    this.published = published;
  }

  /** Replaces the container's client, for which Testcontainers has no setter. */
  static void showIn(GenericContainer<?> container, Supplier<Ports> published) {
    try {
      var field = GenericContainer.class.getDeclaredField("dockerClient");
      field.setAccessible(true);
      field.set(container, new SidecarPorts(container.getDockerClient(), published));
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException(
          "this version of Testcontainers does not work with packets(): " + changed, changed);
    }
  }

  @Override
  protected DockerClient getDockerClient() {
    return client;
  }

  @Override
  public InspectContainerCmd inspectContainerCmd(String id) {
    return new Inspection(client.inspectContainerCmd(id));
  }

  private final class Inspection implements InspectContainerCmd {
    private final InspectContainerCmd command;

    Inspection(InspectContainerCmd command) {
      this.command = command;
    }

    @Override
    public InspectContainerResponse exec() {
      var found = command.exec();
      found.getNetworkSettings().getPorts().getBindings().putAll(published.get().getBindings());
      return found;
    }

    @Override
    public String getContainerId() {
      return command.getContainerId();
    }

    @Override
    public InspectContainerCmd withContainerId(String id) {
      return new Inspection(command.withContainerId(id));
    }

    @Override
    public InspectContainerCmd withSize(Boolean size) {
      return new Inspection(command.withSize(size));
    }

    @Override
    public Boolean getSize() {
      return command.getSize();
    }

    @Override
    public void close() {
      command.close();
    }
  }
}
