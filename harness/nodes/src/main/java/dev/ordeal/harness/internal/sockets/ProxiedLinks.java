package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.internal.supervision.LinkMonitor;
import dev.ordeal.harness.internal.supervision.RequestTimes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The capability of a cluster whose links are proxies, which its nodes could bypass. */
public interface ProxiedLinks extends LinkMonitor.Source {
  @Override
  default LinkMonitor monitor(Set<String> linkFaults) {
    return SocketWatch.start(this, linkFaults);
  }

  /** Reads the sockets of all nodes. */
  SocketSample sample();

  /** Returns how often the sender of each proxied link has connected or sent data so far. */
  Map<Link, Long> requests();

  /**
   * Returns when the clients used their proxies since the previous call, if that is known. The
   * first call starts the recording.
   */
  default Optional<RequestTimes> takeClientRequests() {
    return Optional.empty();
  }

  /**
   * Returns whether a proxy in this JVM opened the connection between two ports. A server port of 0
   * matches any.
   */
  boolean isOfProxy(int clientPort, int serverPort);

  /** Returns whether a node was starting at any moment since a {@link System#nanoTime}. */
  boolean wasStarting(String node, long since);

  /** Returns how often probes and test code have requested a node's direct address. */
  long lookups(String node);

  /** Returns whether a node is declared to serve HTTP, or has received it. */
  default boolean servesHttp(String node) {
    return false;
  }

  /** Returns how many connections of unknown senders a node's advertised addresses have had. */
  long unattributed(String node);

  /** Returns the links that any fault has disturbed since the previous call. */
  default List<Link> takeDisturbed() {
    return List.of();
  }

  /** Returns whether the sender of a link cannot know any address but the proxy's. */
  default boolean isOnlyRoute(Link link) {
    return false;
  }

  /** Returns the times of the probes, and of the queries for the leader. */
  default DirectCalls directCalls() {
    return new DirectCalls();
  }
}
