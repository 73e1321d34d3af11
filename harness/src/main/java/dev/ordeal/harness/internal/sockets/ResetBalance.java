package dev.ordeal.harness.internal.sockets;

/**
 * Counts the local connections that ended with a reset, beyond those that the proxies and the test
 * can have made. The kernel's counter covers other programs too, so an excess counts only while the
 * proxies connect so often that {@link Coincidences} can find nothing.
 */
final class ResetBalance {
  private long time;
  private long resetSockets;
  private long proxied;
  private long direct;
  private long excessSockets;
  private boolean hasBaseline;

  /**
   * Adds a reading of cumulative counts. The first one is the baseline.
   *
   * @param resetSockets see {@link TcpCounter#RESET}
   * @param proxied the connections that the proxies have accepted
   * @param direct the direct connections that probes and observers may have opened
   */
  void add(long now, long resetSockets, long proxied, long direct) {
    long newProxied = proxied - this.proxied;
    // A proxied connection has two sockets on each side of its proxy.
    long excess = resetSockets - this.resetSockets - 4 * newProxied - 2 * (direct - this.direct);
    boolean isCrowded = newProxied * 2 * Coincidences.MARGIN >= now - time;
    if (hasBaseline && (isCrowded || excess < 0)) {
      excessSockets += excess;
    }
    hasBaseline = true;
    this.time = now;
    this.resetSockets = resetSockets;
    this.proxied = proxied;
    this.direct = direct;
  }

  /** Returns the number of connections that nothing explains. */
  long unexplained() {
    return Math.max(0, excessSockets / 2);
  }
}
