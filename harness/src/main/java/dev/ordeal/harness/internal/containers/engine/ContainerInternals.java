package dev.ordeal.harness.internal.containers.engine;

import com.github.dockerjava.api.model.Ports;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.LogMessageWaitStrategy;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;

/** The parts of a Testcontainers object that its public API does not reach. */
public final class ContainerInternals {
  private ContainerInternals() {}

  /** Makes the object report these published ports, and returns the action that undoes this. */
  public static Runnable showPorts(GenericContainer<?> container, Supplier<Ports> published) {
    var client = container.getDockerClient();
    setClient(container, new ShownPorts(client, published));
    return () -> setClient(container, client);
  }

  private static void setClient(GenericContainer<?> container, Object client) {
    try {
      field(GenericContainer.class, "dockerClient").set(container, client);
    } catch (ReflectiveOperationException changed) {
      throw unsupported(changed);
    }
  }

  /**
   * Returns the regular expressions of the log lines for which the object's wait strategy waits.
   */
  public static List<String> awaitedLines(GenericContainer<?> container) {
    return awaitedLines(call(container, "getWaitStrategy")).toList();
  }

  private static Stream<String> awaitedLines(Object strategy) {
    if (strategy instanceof LogMessageWaitStrategy) {
      return Stream.of((String) read(LogMessageWaitStrategy.class, "regEx", strategy));
    }
    return strategy instanceof WaitAllStrategy
        ? ((List<?>) read(WaitAllStrategy.class, "strategies", strategy))
            .stream().flatMap(ContainerInternals::awaitedLines)
        : Stream.empty();
  }

  /** Runs the object's wait strategy, or the check with which its class replaces it. */
  public static void awaitStart(GenericContainer<?> container) {
    call(container, "waitUntilContainerStarted");
  }

  /** Returns the method's result, or its name if it has none. */
  private static Object call(GenericContainer<?> container, String name) {
    try {
      var method = GenericContainer.class.getDeclaredMethod(name);
      method.setAccessible(true);
      return Objects.requireNonNullElse(method.invoke(container), name);
    } catch (InvocationTargetException failure) {
      throw new IllegalStateException(String.valueOf(failure.getCause()), failure.getCause());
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
