package dev.ordeal.toxiproxy.internal.proxy;

/**
 * Counts the bytes that a proxy has read and written in one direction of a connection. It also adds
 * them to the proxy's metrics, and records the time of the last read.
 */
final class LinkBytes {
  private final Traffic.Totals totals;
  private final Moment lastUse;
  private long received;
  private long sent;

  LinkBytes(Traffic.Totals totals, Moment lastUse) {
    this.totals = totals;
    this.lastUse = lastUse;
  }

  void received(int count) {
    received += count;
    totals.received += count;
    lastUse.isNow();
  }

  void sent(int count) {
    sent += count;
    totals.sent += count;
  }

  long received() {
    return received;
  }

  long sent() {
    return sent;
  }
}
