package dev.ordeal.harness.internal.debug;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.results.internal.environment.Setting;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Applies {@code -Dordeal.debug}, which names a service or a node whose JVMs accept a debugger. */
public final class Debugging {
  private Debugging() {}

  /**
   * Checks that the setting is absent, or names one of the candidates.
   *
   * @param candidates the services and nodes that are processes on the loopback interface
   */
  public static void requireAmong(List<String> candidates) {
    Setting.DEBUG
        .find()
        .filter(name -> !candidates.contains(name))
        .ifPresent(name -> {
          throw new SetupFailure(
              ("-Dordeal.debug=%s must name a service or a node that runs as a local process"
                      + " without packets(), and this cluster has these: %s")
                  .formatted(name, candidates));
        });
  }

  /** Returns whether the setting names a node or its service. */
  public static boolean selects(String service, String node) {
    return Setting.DEBUG
        .find()
        .filter(name -> name.equals(service) || name.equals(node))
        .isPresent();
  }

  /** Returns the JVM option with which a JVM waits for a debugger at an address. */
  public static String option(HostPort address) {
    return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address=" + address;
  }

  /**
   * Lets debuggers reach a JVM that has been spawned with {@link #option}.
   *
   * @param isFirst whether the node is the first replica, which waits for the debugger
   */
  public static void spawned(
      String node, boolean isFirst, HostPort address, BooleanSupplier isAlive) {
    DebugPort.offer(node, new DebugPort.Jvm(address, isAlive), isFirst || selects(node, node));
  }

  /**
   * Returns whether a port is the debugger's end of a connection. A JVM stops listening while it is
   * debugged, so that end looks like a server that the node uses.
   */
  public static boolean connectsFrom(int port) {
    return DebugPort.LOCAL_PORTS.contains(port);
  }
}
