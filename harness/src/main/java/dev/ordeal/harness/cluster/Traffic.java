package dev.ordeal.harness.cluster;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.time.Duration;
import java.util.Set;

/**
 * The capability to observe which links of a {@link Network} the system under test uses, between
 * nodes and from clients to nodes. The traffic of {@link Probes} is not counted. A network fault on
 * unused links tests nothing, even if a probe confirms it.
 */
public interface Traffic {

  /**
   * Starts observing traffic from the given time in the past. If the backend keeps no record of
   * past traffic, the observation starts now.
   */
  Ear since(Duration ago);

  /** Returns the links on which any traffic was observed since the cluster was opened. */
  Set<Link> ever();

  /**
   * Returns whether nodes could bypass the {@link Network}. If so, a node without observed traffic
   * may still be communicating.
   */
  boolean isAvoidable();

  /**
   * Returns the current connections that bypass the {@link Network} and its faults, as links from
   * the initiator to the acceptor. The set is empty if the backend cannot detect such connections.
   */
  default Set<Link> pastTheNetwork() {
    return Set.of();
  }

  /** An observation of the traffic since a point in time. */
  interface Ear {

    /**
     * Returns the links that have carried traffic since the observation started, including traffic
     * that a cut dropped. Attempts on a link that refuses connections cannot be observed.
     */
    Set<Link> heard();
  }
}
