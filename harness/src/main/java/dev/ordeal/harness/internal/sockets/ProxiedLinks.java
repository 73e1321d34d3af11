package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.util.Map;

/** The capability of a cluster whose links are proxies, which its nodes could bypass. */
public interface ProxiedLinks {
  /** Reads the sockets of all nodes. */
  SocketSample sample();

  /** Returns how often the sender of each proxied link has connected or sent data so far. */
  Map<Link, Long> requests();

  /** Returns whether a proxy in this JVM opened the connection between two ports. */
  boolean isOfProxy(int clientPort, int serverPort);

  /** Returns how often the proxies in this JVM have begun to connect. */
  long proxyConnectAttempts();

  /**
   * Returns how many local sockets of the connections of this JVM's proxies may have been reset.
   */
  long proxyResets();

  /** Returns how many clients of the proxies in this JVM reset a connection after a response. */
  long resetsAfterResponse();

  /**
   * Returns whether a node may be opening sockets that no proxy notices, because it is starting or
   * one of its links refuses connections.
   */
  boolean isUnsettled(String node);

  /** Returns how often probes, tunnels and test code have requested a node's direct address. */
  long lookups(String node);
}
