package dev.ordeal.systems.backup;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.slow;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.leader;
import static dev.ordeal.nemesis.Targets.minority;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Stores;

/**
 * Defines the workloads and fault plans for the primary-backup stores, independently of the
 * backend.
 */
public final class BackupTrials {
  private BackupTrials() {}

  /** For asynchronous replication: pauses the primary until another node takes over. */
  public static Trial later(Trial trial) {
    return trial
        .workload(Stores.of(RingClient.connector()).linearizable())
        .faults(pause(leader()).every(ofSeconds(4)).lasting(ofSeconds(2)).after(ofSeconds(1)))
        .time(ofSeconds(8));
  }

  /** For numbered views: combines slow links, partitions, pauses and crashes. */
  public static Trial views(Trial trial) {
    return trial
        .workload(Stores.of(RingClient.connector()).cas(0.2).linearizable())
        .concurrency(20)
        .faults(
            Plan.together(
                slow(Shape.MAJORITIES_RING, ofMillis(100))
                    .every(ofSeconds(5))
                    .lasting(ofSeconds(2)),
                partition(Shape.RANDOM_HALVES).every(ofSeconds(4)).lasting(ofSeconds(1)),
                pause(leader()).every(ofSeconds(6)).lasting(ofSeconds(1)),
                kill(minority()).every(ofSeconds(7)).lasting(ofSeconds(1)),
                kill(all()).every(ofSeconds(9)).lasting(ofMillis(300)).after(ofSeconds(4))))
        .time(ofSeconds(14));
  }
}
