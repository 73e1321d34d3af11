package dev.ordeal.toxiproxy.proxy;

/**
 * Counts the bytes that one link has read and written, adds them to the metrics of its proxy, and
 * records the time of the last read.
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
