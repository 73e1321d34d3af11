package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.ForwardingBackend;
import dev.ordeal.harness.cluster.ForwardingCluster;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A backend wrapper that silently disables every fault mechanism. A capability method does nothing
 * if it returns void, a count, an outcome enum or an undo handle. Every other method is a query and
 * is passed to the real cluster.
 */
final class Sabotage extends ForwardingBackend {
  /** The capabilities that only observe, and are therefore left intact. */
  private static final Set<String> TRUE =
      Set.of("Probes", "VirtualTime", "Leadership", "Deaths", "Logs", "Traffic");

  Sabotage(Backend inner) {
    super(inner);
  }

  @Override
  protected Cluster stand(Cluster opened) {
    return new ForwardingCluster(opened) {
      @Override
      public <C> Optional<C> capability(Class<C> kind) {
        Optional<C> real = super.capability(kind);
        return TRUE.contains(kind.getSimpleName())
            ? real
            : real.map(able -> kind.cast(idle(kind, able)));
      }
    };
  }

  private static Object idle(Class<?> kind, @Nullable Object real) {
    return Proxy.newProxyInstance(
        kind.getClassLoader(),
        new Class<?>[] {kind},
        (proxy, verb, arguments) -> {
          Class<?> returnType = verb.getReturnType();
          if (returnType == void.class) {
            return null;
          } else if (verb.getName().equals("stopTogether")) {
            return List.of();
          } else if (returnType == int.class) {
            return 0;
          } else if (returnType.isEnum() && returnType.getEnclosingClass() == kind) {
            return returnType.getEnumConstants()[0];
          } else if (isWayBack(returnType)) {
            return idle(returnType, null);
          }
          return real == null ? "" : delegate(verb, real, arguments);
        });
  }

  /** Returns whether this type is a capability's handle for undoing a fault. */
  private static boolean isWayBack(Class<?> returnType) {
    return returnType.isInterface()
        && returnType.getEnclosingClass() != null
        && !isPlain(returnType);
  }

  private static boolean isPlain(Class<?> returnType) {
    return returnType.getPackageName().startsWith("java.");
  }

  private static @Nullable Object delegate(Method verb, Object real, Object[] arguments)
      throws Throwable {
    try {
      return verb.invoke(real, arguments);
    } catch (InvocationTargetException failure) {
      throw failure.getCause();
    }
  }
}
