package dev.ordeal.harness.internal.supervision;

import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Measures throughout a run how the system uses its links, and whether it bypasses them. */
public interface LinkMonitor extends AutoCloseable {
  /** The capability of a cluster whose links are proxies, and whose sockets can be sampled. */
  interface Source {
    /**
     * Begins to measure.
     *
     * @param linkFaults the functions of the nemesis that inject or heal faults of links
     */
    LinkMonitor monitor(Set<String> linkFaults);

    /**
     * Returns the services that receive HTTP, or TLS that may carry it, although they are not
     * declared as such. The value is {@code http} or {@code https}.
     */
    default Map<String, String> undeclaredHttp() {
      return Map.of();
    }
  }

  /**
   * Returns whether an op begins or completes the injection or heal of a link fault. A sample is
   * due then, because a node may connect directly only while its link is disturbed.
   */
  static boolean changesLinks(Op event, Set<String> linkFaults) {
    return event.isNemesis() && linkFaults.contains(event.f());
  }

  /** Takes note of an op of the run. */
  void record(Op event);

  /** Ends the measurement, and returns its results. They list no silenced connections. */
  LinkFacts finish(List<LinkFacts.Service> services) throws InterruptedException;

  /** Returns the links that were disturbed since the previous call, if they are known. */
  default List<Link> disturbed() {
    return List.of();
  }

  /** Returns when the clients used their proxies since the measurement began, if that is known. */
  default Optional<RequestTimes> clientRequests() {
    return Optional.empty();
  }

  /** Returns whether incomplete but usable samples showed no direct use of a node. */
  default boolean sawNoDirectUse(String receiver) {
    return false;
  }

  /**
   * Returns why a cut could not rule out a bypass to a node: its direct connections were too many
   * for the test's own calls, or were not counted.
   */
  default Optional<String> suspicion(String receiver) {
    return Optional.empty();
  }

  @Override
  default void close() {}
}
