package dev.ordeal.systems.replicated;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Stores;
import java.time.Duration;

/** Defines the trials shared by all stores that have a leader and a replicated log. */
public final class StoreTrials {
  /** An upper bound on the election time of these stores. */
  private static final Duration ELECTION = ofMillis(600);

  private StoreTrials() {}

  private static Stores stores() {
    return Stores.of(RingClient.connector()).cas(0.2);
  }

  /** Applies {@code Plan.everything()}. */
  public static Trial everything(Trial trial) {
    return trial
        .workload(stores().linearizable())
        .concurrency(20)
        .faults(Plan.everything())
        .time(ofSeconds(20));
  }

  /**
   * Changes leaders constantly. The load is low, so that a node misses few entries: log comparison
   * bugs show when logs differ by one entry.
   */
  public static Trial turnover(Trial trial) {
    return trial
        .workload(stores().hot(8).pace(100, 40).linearizable())
        .concurrency(20)
        .faults(Plan.turnover(ELECTION))
        .time(ofSeconds(45));
  }

  /**
   * Applies back-to-back partitions under low load, so that logs differ by a few entries and terms
   * and no node catches up in between.
   */
  public static Trial shifts(Trial trial) {
    return trial
        .workload(stores().writes(0.6).pace(25, 5).linearizable())
        .concurrency(40)
        .faults(Plan.shifts(ELECTION))
        .time(ofSeconds(150));
  }
}
