package dev.ordeal.systems.detector;

/**
 * Decides from the heartbeats of one node whether to suspect that node. Times are in nanoseconds,
 * on the observer's own clock.
 */
interface Listener {

  /** Records the arrival of a heartbeat. */
  void heard(long now);

  /** Returns whether the monitored node is suspected of having failed. */
  boolean suspects(long now);
}
