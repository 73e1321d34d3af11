package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.net.InetSocketAddress;
import java.util.Map;

/** The capability of a cluster whose links are proxies, which its nodes could bypass. */
public interface ProxiedLinks {
  /** Reads the sockets of all nodes. */
  SocketSample sample();

  /** Returns how often the sender of each proxied link has connected or sent data so far. */
  Map<Link, Long> requests();

  /** Returns the addresses of the proxies in this JVM that connect to a node directly. */
  Map<InetSocketAddress, String> entrances();

  /** Returns how often probes, tunnels and test code have requested a node's direct address. */
  long lookups(String node);
}
