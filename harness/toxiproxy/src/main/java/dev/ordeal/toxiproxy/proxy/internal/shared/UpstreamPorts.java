package dev.ordeal.toxiproxy.proxy.internal.shared;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers the connections that the proxies of this JVM have opened, because the kernel does not
 * record who owned a closed connection.
 */
public final class UpstreamPorts {
  /** Fewer than there are ephemeral ports, because other processes reuse those. */
  private static final int MOST = 8_192;

  /** Both ports of each connection, the oldest first. */
  private static final Set<Integer> RECENT = new LinkedHashSet<>();

  private static final AtomicLong ATTEMPTS = new AtomicLong();

  private UpstreamPorts() {}

  /** Records that a proxy is about to connect. */
  public static void recordAttempt() {
    ATTEMPTS.incrementAndGet();
  }

  /** Returns how often the proxies have begun to connect. */
  public static long attempts() {
    return ATTEMPTS.get();
  }

  /** Records a connection of a proxy. */
  public static synchronized void add(int local, int remote) {
    RECENT.remove(key(local, remote));
    RECENT.add(key(local, remote));
    if (RECENT.size() > MOST) {
      RECENT.remove(RECENT.iterator().next());
    }
  }

  /** Returns whether a proxy has recently connected from a local port to a remote one. */
  public static synchronized boolean contains(int local, int remote) {
    return RECENT.contains(key(local, remote));
  }

  private static int key(int local, int remote) {
    return local << Short.SIZE | remote;
  }
}
