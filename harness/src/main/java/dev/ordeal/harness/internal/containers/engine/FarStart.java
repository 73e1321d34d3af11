package dev.ordeal.harness.internal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.harness.internal.Waiting;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/**
 * Starts a Testcontainers container on an engine other than the one that Testcontainers uses.
 * Testcontainers supports one engine per JVM and starts Ryuk there before any container. This class
 * therefore takes only the container's configuration, and creates and starts the container itself.
 * Wait strategies are skipped, because they would query ports on the wrong engine.
 */
final class FarStart {
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int LOOKS = 250;

  private final GenericContainer<?> container;
  private final DockerClient client;

  FarStart(GenericContainer<?> container, DockerClient client) {
    this.container = container;
    this.client = client;
  }

  /** Creates and starts the container, and waits until its ports are mapped. */
  void run() {
    try {
      var command = client.createContainerCmd(container.getDockerImageName());
      call(GenericContainer.class.getDeclaredMethod("configure"));
      call(
          GenericContainer.class.getDeclaredMethod("applyConfiguration", CreateContainerCmd.class),
          command);
      set("dockerClient", client);
      var id = command.exec().getId();
      set("containerId", id);
      copyFiles();
      client.startContainerCmd(id).exec();
      set("containerInfo", inspect(id));
    } catch (InvocationTargetException failure) {
      throw new IllegalStateException(String.valueOf(failure.getCause()), failure.getCause());
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException(
          "this version of Testcontainers cannot start a container on another engine: " + changed,
          changed);
    }
  }

  @SuppressWarnings("deprecation") // No other API exposes the files to copy.
  private void copyFiles() throws ReflectiveOperationException {
    container.getCopyToFileContainerPathMap().forEach(container::copyFileToContainer);
    var field = GenericContainer.class.getDeclaredField("copyToTransferableContainerPathMap");
    field.setAccessible(true);
    ((Map<?, ?>) field.get(container))
        .forEach(
            (content, path) ->
                container.copyFileToContainer((Transferable) content, (String) path));
  }

  /** Polls, because the engine reports mapped ports shortly after the start. */
  private InspectContainerResponse inspect(String id) {
    var found = client.inspectContainerCmd(id).exec();
    for (int look = 0; look < LOOKS && !hasPorts(found); look++) {
      Waiting.pause(PAUSE);
      found = client.inspectContainerCmd(id).exec();
    }
    return found;
  }

  private boolean hasPorts(InspectContainerResponse found) {
    boolean hasEnded = !Boolean.TRUE.equals(found.getState().getRunning());
    var mapped =
        found.getNetworkSettings().getPorts().getBindings().entrySet().stream()
            .filter(port -> port.getValue() != null)
            .map(port -> port.getKey().getPort())
            .toList();
    return hasEnded || mapped.containsAll(container.getExposedPorts());
  }

  private void call(Method method, Object... arguments) throws ReflectiveOperationException {
    method.setAccessible(true);
    method.invoke(container, arguments);
  }

  private void set(String field, Object value) throws ReflectiveOperationException {
    var found = GenericContainer.class.getDeclaredField(field);
    found.setAccessible(true);
    found.set(container, Objects.requireNonNull(value));
  }
}
