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
  private int callsInFlight;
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
    if (callsInFlight++ == 0) {
      beforeCalls = unproxied.getAsLong();
    }
  }

  /** Notes the end of such an operation. */
  synchronized void callEnds() {
    if (callsInFlight > 0 && --callsInFlight == 0) {
      duringCalls += Math.max(0, unproxied.getAsLong() - beforeCalls);
    }
  }

  /**
   * Estimates the number of these connections. The kernel also counts the resets of other programs,
   * so the result is at most the number of proxied connections that were reset after a response.
   *
   * @param direct the most connections that the test's calls can have opened
   */
  synchronized long unexplained(long direct) {
    long now = unproxied.getAsLong();
    long socketsDuringCalls =
        duringCalls + (callsInFlight > 0 ? Math.max(0, now - beforeCalls) : 0);
    // A local connection has two sockets. Each socket during a call excuses a whole connection, as
    // a margin for the delay with which the proxies report their own resets.
    long connections = (now - firstUnproxied) / 2 - Math.min(direct, socketsDuringCalls);
    return Math.max(0, Math.min(connections, afterResponse.getAsLong() - firstAfterResponse));
  }
}
