package dev.ordeal.harness.internal.sockets;

import dev.ordeal.harness.internal.platform.Proc;
import java.util.function.LongSupplier;

/**
 * Counts the connections of this machine that ended with a reset, and belonged to no proxy, probe
 * or observer. This shows direct connections that {@link Coincidences} cannot find, because a
 * proxied one precedes each of them. Thread-safe.
 */
final class ResetBalance {
  private final LongSupplier unproxied;
  private final LongSupplier afterResponse;
  private final long firstUnproxied;
  private final long firstAfterResponse;
  private int callers;
  private long beforeCalls;
  private long duringCalls;

  /**
   * Takes the first reading of two cumulative counts.
   *
   * @param unproxied the reset sockets, less those of the proxies' connections
   * @param afterResponse see {@link ProxiedLinks#resetsAfterResponse}
   */
  ResetBalance(LongSupplier unproxied, LongSupplier afterResponse) {
    this.unproxied = unproxied;
    this.afterResponse = afterResponse;
    firstUnproxied = unproxied.getAsLong();
    firstAfterResponse = afterResponse.getAsLong();
  }

  static ResetBalance of(ProxiedLinks links) {
    return new ResetBalance(
        () -> TcpCounter.RESET.read(Proc.LOCAL, LocalSockets.THIS_JVM) - links.proxyResets(),
        links::resetsAfterResponse);
  }

  /** Notes the start of an operation in which the test may connect to nodes directly. */
  synchronized void callBegins() {
    if (callers++ == 0) {
      beforeCalls = unproxied.getAsLong();
    }
  }

  synchronized void callEnds() {
    if (callers > 0 && --callers == 0) {
      duringCalls += Math.max(0, unproxied.getAsLong() - beforeCalls);
    }
  }

  /**
   * Returns a lower bound for the number of connections. The kernel counts those of other programs
   * too, so they matter only as far as the proxies' own clients end their connections that way.
   *
   * @param direct the most connections that the test's calls can have opened
   */
  synchronized long unexplained(long direct) {
    long now = unproxied.getAsLong();
    long during = duringCalls + (callers > 0 ? Math.max(0, now - beforeCalls) : 0);
    // A connection has two sockets. Those during calls count twice, because a proxy reports late.
    long connections = (now - firstUnproxied) / 2 - Math.min(direct, during);
    return Math.max(0, Math.min(connections, afterResponse.getAsLong() - firstAfterResponse));
  }
}
