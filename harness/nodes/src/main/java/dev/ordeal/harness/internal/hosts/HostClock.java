package dev.ordeal.harness.internal.hosts;

import java.time.Instant;

/**
 * Estimates how far the wall clock of a host is ahead of this machine's. Ordeal never sets that
 * clock, but corrects the times of the nodes' log lines by this estimate.
 */
final class HostClock {
  private long offsetMillis;

  /**
   * Takes a reading. The estimate changes only if it cannot explain the reading, so a slow response
   * does not spoil it.
   *
   * @param nanos the host's time since the epoch, which it read between the two local times
   */
  synchronized void observe(Instant sent, String nanos, Instant received) {
    if (!nanos.matches("\\d{7,19}")) {
      return;
    }
    long millis = Long.parseLong(nanos.substring(0, nanos.length() - 6));
    long least = millis - received.toEpochMilli();
    long most = millis - sent.toEpochMilli();
    if (offsetMillis < least || offsetMillis > most) {
      offsetMillis = (least + most) / 2;
    }
  }

  synchronized long offsetMillis() {
    return offsetMillis;
  }
}
