package dev.ordeal.harness.cluster;

import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.cluster.internal.capabilities.Maintenance;
import java.util.List;
import java.util.Set;

/**
 * The definition of a fault of your own. Add it to a backend with {@link Backend#withFault}, and
 * schedule it with {@code Fault.custom}. On real nodes, its code may run in several threads at
 * once.
 *
 * <p>An exception in the injection is recorded as a failed injection.
 *
 * @param name its name in plans, after {@code custom/}
 * @param injection applies it to one node
 * @param probe observes whether a node has it
 * @param traits what it does, which tells the checkers what it explains
 */
public record CustomFault(String name, Injection injection, Probe probe, Set<FaultTrait> traits) {

  /** Applies a fault. */
  @FunctionalInterface
  public interface Injection {
    /**
     * Applies the fault to a node. If it throws, it must leave nothing behind.
     *
     * @return the heal, which is called again at the end of the trial if it throws
     */
    AutoCloseable inject(Node node, Cluster cluster) throws Exception;
  }

  /** Observes the effect of a fault, without relying on the code that injects it. */
  @FunctionalInterface
  public interface Probe {
    /**
     * Returns whether the node shows the effect. The fault is confirmed if this is false before the
     * injection, and true after it or just before the heal.
     */
    boolean isAffected(Node node, Cluster cluster) throws Exception;
  }

  /** A step of routine maintenance. */
  @FunctionalInterface
  public interface Task {
    /** Runs the task through a node, and throws if the system does not confirm it. */
    void run(Node node) throws Exception;
  }

  /**
   * Creates a definition.
   *
   * @throws IllegalArgumentException unless the name consists of letters, digits and dashes
   */
  public CustomFault {
    if (!name.matches("[A-Za-z0-9-]+")) {
      throw new IllegalArgumentException(
          "name must consist of letters, digits and dashes, but was '" + name + "'");
    }
    traits = Set.copyOf(traits);
  }

  /**
   * Returns a definition with the given traits, which may be none.
   *
   * <p>Traits are stored in the history, and have these consequences. The others describe built-in
   * faults of links and of I/O calls.
   *
   * <ul>
   *   <li>{@code ENDS_PROCESS}: the fault counts as a crash.
   *   <li>{@code KEEPS_DOWN}, {@code SUSPENDS_PROCESS}: checkers of leases, failure detectors and
   *       routes expect the nodes to be absent until the heal.
   *   <li>{@code MAY_CRASH_NODE}: an exit of a node is attributed to the fault.
   *   <li>{@code LOSES_DATA}: the fault counts as a power loss does.
   *   <li>{@code LEAVES_DAMAGE}: a target need not serve clients again.
   *   <li>{@code DAMAGES_DATA}, {@code ERASES_DATA}: a node that cannot start again is no
   *       violation.
   *   <li>{@code ADDS_MEMBER}, {@code REMOVES_MEMBER}: a node that is no member in the end need not
   *       recover.
   * </ul>
   *
   * <p>The default plan leaves out a fault with {@code DAMAGES_DATA}, {@code ERASES_DATA} or {@code
   * LEAVES_DAMAGE}.
   */
  public static CustomFault of(
      String name, Injection injection, Probe probe, FaultTrait... traits) {
    return new CustomFault(name, injection, probe, Set.copyOf(List.of(traits)));
  }

  /**
   * Returns the definition of a maintenance task, such as a compaction or the move of a shard. The
   * list of experiments runs it under load on the nodes of a service, alone and with a crash. It is
   * confirmed if it returns, and has no heal.
   *
   * @param service the name of the service, or {@code cluster} if the backend is no stack
   */
  public static CustomFault maintenance(String name, String service, Task task) {
    return of(name, new Maintenance(service, task), (node, cluster) -> false);
  }
}
