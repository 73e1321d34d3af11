package dev.ordeal.systems.raft;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Fault.tornWrite;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.leader;
import static dev.ordeal.nemesis.Targets.minority;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.systems.ClusterFaults;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Elections;
import dev.ordeal.workloads.Stores;
import java.time.Duration;
import java.util.Map;

/**
 * Defines the workloads and fault plans for the Raft variants. The regular tests and the multi-seed
 * runs share them on every backend.
 */
public final class RaftTrials {
  /** Options that make most returning nodes catch up from a snapshot. */
  public static final Map<String, String> SNAPSHOTS_SOON = Map.of("snapshot-entries", "50");

  private static final int MANY = 40;

  private RaftTrials() {}

  private static Stores stores() {
    return Stores.of(RingClient.connector()).cas(0.2);
  }

  /**
   * For voting without comparing logs: partitions the network, so that a node with a stale log can
   * become leader.
   */
  public static Trial votes(Trial trial) {
    return trial
        .workload(stores().linearizable())
        .faults(partition(Shape.RANDOM_HALVES).every(ofMillis(1200)).lasting(ofMillis(700)))
        .concurrency(MANY)
        .time(ofSeconds(18))
        .recovery(ofSeconds(20));
  }

  /**
   * For votes and terms that are not persisted: restarts all nodes, so that the next leader reuses
   * a term.
   */
  public static Trial restarts(Trial trial) {
    return restarts(trial, ofMillis(1500));
  }

  /**
   * Restarts all nodes once in each of six periods, which must each fit a start and an election.
   */
  static Trial restarts(Trial trial, Duration period) {
    return terms(trial)
        .faults(kill(all()).every(period).lasting(ofMillis(200)))
        .time(period.multipliedBy(6));
  }

  /** Checks that each term has at most one leader under pauses, partitions and restarts. */
  public static Trial elections(Trial trial) {
    return terms(trial)
        .faults(
            Plan.together(
                pause(leader()).every(ofMillis(4000)).lasting(ofMillis(1200)),
                partition(Shape.RANDOM_HALVES).every(ofMillis(5000)).lasting(ofMillis(2000)),
                kill(all()).every(ofMillis(3000)).lasting(ofMillis(200))))
        .time(ofSeconds(13));
  }

  private static Trial terms(Trial trial) {
    return trial.workload(Elections.terms(Clusters.CLIENT, ofSeconds(5)));
  }

  /** For correct Raft: combines pauses, partitions and crashes. */
  public static Trial correct(Trial trial) {
    return trial
        .workload(stores().linearizable())
        .faults(ClusterFaults.crashes())
        .concurrency(MANY)
        .time(ofSeconds(13))
        .recovery(ofSeconds(40));
  }

  /** For correct Raft: makes members leave and rejoin, or replaces them with empty nodes. */
  public static Trial members(Trial trial) {
    return trial
        .workload(stores().linearizable())
        .faults(ClusterFaults.memberChanges())
        .concurrency(MANY)
        .time(ofSeconds(13))
        .recovery(ofSeconds(40));
  }

  /** For correct Raft: injects power loss and torn writes while syncs are slow. */
  public static Trial onDisks(Trial trial) {
    return trial
        .workload(stores().linearizable())
        .faults(
            Plan.together(
                slowSync(all(), ofMillis(5))
                    .every(ofSeconds(6))
                    .lasting(ofSeconds(5))
                    .after(ofMillis(500)),
                tornWrite(minority())
                    .every(ofSeconds(6))
                    .lasting(ofMillis(300))
                    .after(ofSeconds(2)),
                powerLoss(all()).every(ofSeconds(6)).lasting(ofMillis(300)).after(ofSeconds(4))))
        .concurrency(MANY)
        .time(ofSeconds(13))
        .recovery(ofSeconds(40));
  }
}
