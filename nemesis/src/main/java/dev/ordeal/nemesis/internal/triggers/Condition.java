package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;

/**
 * An event in a cluster, such as a log line or a leader change, that the nemesis can watch for in
 * order to start a fault plan.
 */
public interface Condition {
  /**
   * The condition for triggers on client operations. The plan's schedule detects those, so it does
   * nothing.
   */
  Condition OF_CLIENTS = (cluster, watch) -> {};

  /**
   * Checks, before the trial starts, that the event can be observed in this cluster.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if it cannot; the message names what is missing
   */
  default void requireSupport(Cluster cluster) {}

  /** Watches for the event in the background until the watch is closed. */
  void watch(Cluster cluster, Watch watch);
}
