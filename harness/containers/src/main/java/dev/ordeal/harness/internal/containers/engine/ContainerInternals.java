package dev.ordeal.harness.internal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Ports;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.containers.wait.strategy.LogMessageWaitStrategy;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.images.builder.Transferable;

/**
 * All reflective access to Testcontainers. A method throws {@link IllegalStateException} if the
 * version in use lacks a member that it needs.
 */
public final class ContainerInternals {
  private ContainerInternals() {}

  /** Makes the object report these published ports, and returns the action that undoes this. */
  public static Runnable showPorts(GenericContainer<?> container, Supplier<Ports> published) {
    var client = container.getDockerClient();
    setClient(container, new ShownPorts(client, published));
    return () -> setClient(container, client);
  }

  /** Replaces the client through which the object talks to the engine. */
  static void setClient(GenericContainer<?> container, DockerClient client) {
    set(container, "dockerClient", client);
  }

  static void setId(GenericContainer<?> container, String id) {
    set(container, "containerId", id);
  }

  /** Sets the description from which the object reads its mapped ports. */
  static void setInfo(GenericContainer<?> container, InspectContainerResponse info) {
    set(container, "containerInfo", info);
  }

  /** Sets the engine's host, which Testcontainers otherwise reads only from the environment. */
  static void setHost(String host) {
    var strategy = read(DockerClientFactory.class, "strategy", DockerClientFactory.instance());
    write(DockerClientProviderStrategy.class, "dockerHostIpAddress", strategy, host);
  }

  /** Writes the object's configuration into a command, as its own start would. */
  static void configure(GenericContainer<?> container, CreateContainerCmd command) {
    call(container, "configure");
    call(container, "applyConfiguration", command);
  }

  /** Returns the paths to which the object copies files when it creates its container. */
  @SuppressWarnings("deprecation") // No other API exposes the files to copy.
  public static List<String> copiedPaths(GenericContainer<?> container) {
    var others =
        (Map<?, ?>) read(GenericContainer.class, "copyToTransferableContainerPathMap", container);
    return Stream.concat(
            container.getCopyToFileContainerPathMap().values().stream(),
            others.values().stream().map(String.class::cast))
        .toList();
  }

  /** Copies the configured files into the container, which must have been created. */
  @SuppressWarnings("deprecation") // No other API exposes the files to copy.
  static void copyFiles(GenericContainer<?> container) {
    container.getCopyToFileContainerPathMap().forEach(container::copyFileToContainer);
    ((Map<?, ?>) read(GenericContainer.class, "copyToTransferableContainerPathMap", container))
        .forEach((data, path) -> container.copyFileToContainer((Transferable) data, (String) path));
  }

  /**
   * Returns the regular expressions of the log lines for which the object's wait strategy waits.
   */
  public static List<String> awaitedLines(GenericContainer<?> container) {
    return awaitedLines(call(container, "getWaitStrategy")).toList();
  }

  private static Stream<String> awaitedLines(@Nullable Object strategy) {
    if (strategy instanceof LogMessageWaitStrategy) {
      return Stream.of((String) read(LogMessageWaitStrategy.class, "regEx", strategy));
    }
    return strategy instanceof WaitAllStrategy
        ? ((List<?>) read(WaitAllStrategy.class, "strategies", strategy))
            .stream().flatMap(ContainerInternals::awaitedLines)
        : Stream.empty();
  }

  /** Returns the timeout of the object's wait strategy, or zero for a strategy of another type. */
  public static Duration startupTimeout(GenericContainer<?> container) {
    return switch (call(container, "getWaitStrategy")) {
      case AbstractWaitStrategy one ->
          (Duration) read(AbstractWaitStrategy.class, "startupTimeout", one);
      case WaitAllStrategy all -> (Duration) read(WaitAllStrategy.class, "timeout", all);
      case null, default -> Duration.ZERO;
    };
  }

  /** Runs the object's wait strategy, or the check with which its class replaces it. */
  public static void awaitStart(GenericContainer<?> container) {
    call(container, "waitUntilContainerStarted");
  }

  private static @Nullable Object call(
      GenericContainer<?> container, String name, CreateContainerCmd... arguments) {
    try {
      var types =
          Stream.of(arguments).map(any -> CreateContainerCmd.class).toArray(Class<?>[]::new);
      var method = GenericContainer.class.getDeclaredMethod(name, types);
      method.setAccessible(true);
      return method.invoke(container, (Object[]) arguments);
    } catch (InvocationTargetException failure) {
      throw new IllegalStateException(String.valueOf(failure.getCause()), failure.getCause());
    } catch (ReflectiveOperationException changed) {
      throw unsupported(changed);
    }
  }

  private static void set(GenericContainer<?> container, String name, Object value) {
    write(GenericContainer.class, name, container, value);
  }

  private static void write(Class<?> type, String name, Object owner, Object value) {
    try {
      field(type, name).set(owner, value);
    } catch (ReflectiveOperationException changed) {
      throw unsupported(changed);
    }
  }

  private static Object read(Class<?> type, String name, Object owner) {
    try {
      return field(type, name).get(owner);
    } catch (ReflectiveOperationException changed) {
      throw unsupported(changed);
    }
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    var field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static IllegalStateException unsupported(ReflectiveOperationException cause) {
    return new IllegalStateException(
        "Ordeal does not support this version of Testcontainers: " + cause, cause);
  }
}
