package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.cluster.internal.capabilities.DiskSteps;
import dev.ordeal.harness.cluster.internal.capabilities.DiskWrites;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins a capability that each service has, or lacks, into one for the cluster. Each call goes to
 * the service of the node that it names. For a node whose service lacks the capability, the method
 * {@code obstacle} returns the reason, and every other method throws it.
 */
final class PerService {
  private static final String NOT_STARTED =
      "Ordeal did not start it; start it with Service.java, process or container";

  private PerService() {}

  /** Returns the joint capability, or empty if no service has it. */
  static <C> Optional<C> joint(Class<C> kind, ClusterParts parts) {
    var offered = parts.hosts().stream().flatMap(host -> of(kind, host).stream()).toList();
    if (offered.isEmpty() || parts.hosts().size() == 1) {
      return offered.stream().findFirst();
    }
    InvocationHandler route = (self, method, arguments) -> call(kind, parts, method, arguments);
    return Optional.of(
        kind.cast(Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, route)));
  }

  private static <C> Optional<C> of(Class<C> kind, ServiceHost host) {
    if (kind == Disks.class || kind == DiskSteps.class || kind == DiskWrites.class) {
      boolean hasDisks = host.spec().nodes().has(NodeSettings.Option.DISKS);
      return host.parts().data().disks().filter(any -> hasDisks).map(kind::cast);
    }
    return host.capabilities().get(kind);
  }

  private static @Nullable Object call(
      Class<?> kind, ClusterParts parts, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getDeclaringClass() == Object.class) {
      return method.invoke(kind, arguments);
    }
    var hosts = nodes(arguments).map(node -> parts.host(node.name())).toList();
    var lack =
        hosts.stream()
            .filter(host -> of(kind, host).isEmpty())
            .findFirst()
            .map(host -> why(kind, host));
    if (lack.isPresent()) {
      if (method.getName().equals("obstacle")) {
        return lack;
      }
      throw new IllegalStateException(lack.get());
    }
    try {
      // Only the disks take several nodes in one call, and all services share them.
      return hosts.isEmpty()
          ? null
          : method.invoke(of(kind, hosts.get(0)).orElseThrow(), arguments);
    } catch (InvocationTargetException failure) {
      throw Objects.requireNonNullElse(failure.getCause(), failure);
    }
  }

  private static Stream<Node> nodes(Object @Nullable [] arguments) {
    return Stream.ofNullable(arguments)
        .flatMap(Arrays::stream)
        .flatMap(one -> one instanceof Collection<?> several ? several.stream() : Stream.of(one))
        .filter(Node.class::isInstance)
        .map(Node.class::cast);
  }

  private static String why(Class<?> kind, ServiceHost host) {
    String option = kind == DataFiles.class ? "Disks" : kind.getSimpleName();
    var fix = host.spec().isStarted() ? "add .with" + option + "() to it" : NOT_STARTED;
    return "the service " + host.spec().name() + " does not support this fault: " + fix;
  }
}
