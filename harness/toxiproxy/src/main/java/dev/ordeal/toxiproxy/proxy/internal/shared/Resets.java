package dev.ordeal.toxiproxy.proxy.internal.shared;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the resets on the connections of this JVM's proxies, to tell them from all others. */
public final class Resets {
  private static final AtomicLong SOCKETS = new AtomicLong();
  private static final AtomicLong AFTER_RESPONSE = new AtomicLong();

  private Resets() {}

  /** Records sockets of this machine that may have been reset before they had sent a FIN. */
  public static void recordSockets(int count) {
    SOCKETS.addAndGet(count);
  }

  /** Records that a client ended its connection with a reset after it had received a response. */
  public static void recordAfterResponse() {
    AFTER_RESPONSE.incrementAndGet();
  }

  /** Returns the total of {@link #recordSockets}. */
  public static long sockets() {
    return SOCKETS.get();
  }

  /** Returns the total of {@link #recordAfterResponse}. */
  public static long afterResponse() {
    return AFTER_RESPONSE.get();
  }
}
