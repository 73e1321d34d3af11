package dev.ordeal.systems.lock;

import static dev.ordeal.nemesis.Fault.failSync;
import static dev.ordeal.nemesis.Fault.fullDisk;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Fault.strobeClock;
import static dev.ordeal.nemesis.Fault.tornWrite;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.leader;
import static dev.ordeal.nemesis.Targets.minority;
import static dev.ordeal.nemesis.Targets.named;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Checker;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.ClusterFaults;
import dev.ordeal.systems.Clusters;
import dev.ordeal.workloads.Locks;
import java.time.Duration;
import java.util.LinkedHashMap;

/**
 * Defines the workloads and fault plans for the locks. The regular tests and the multi-seed runs
 * share them on every backend.
 */
public final class LockTrials {
  /** The default lease duration of this module's locks. */
  private static final Duration LEASE = ofMillis(500);

  private LockTrials() {}

  /** For the per-node mutex: needs no faults. */
  public static Trial local(Trial trial) {
    return trial
        .faults(Plan.calm())
        .workload(Locks.exclusive(Clusters.CLIENT))
        .time(ofSeconds(3))
        .recovery(ofSeconds(3));
  }

  /**
   * For the lease without fencing: pauses the holder's node beyond the lease, but not so long that
   * its pending request times out.
   */
  public static Trial lease(Trial trial) {
    return trial
        .workload(Locks.fenced(Clusters.CLIENT, LEASE))
        .faults(pause(leader()).every(ofMillis(1500)).lasting(ofMillis(800)))
        .time(ofSeconds(12));
  }

  /** For leases: makes the grantor's wall clock jump back and forth by more than a lease. */
  public static Trial clocks(Trial trial) {
    return trial
        .workload(Locks.fenced(Clusters.CLIENT, LEASE))
        .faults(
            strobeClock(named("n1"), ofSeconds(5), ofMillis(100))
                .every(ofMillis(3000))
                .lasting(ofMillis(1500)))
        .time(ofSeconds(12));
  }

  /** Returns the fenced lock workload with an additional check that no valid write is rejected. */
  private static Workload fenced() {
    Workload locks = Locks.fenced(Clusters.CLIENT, LEASE);
    var checkers = new LinkedHashMap<String, Checker>();
    checkers.put("fenced", locks.checker());
    checkers.put("rightful-writes", new NoValidWriteRejected());
    return new Workload(
        locks.name(),
        locks.connector(),
        locks.generator(),
        locks.finalGenerator(),
        locks.checkerName(),
        Checker.compose(checkers),
        locks.expected());
  }

  /** For the replicated lock with fencing tokens: combines pauses, partitions and crashes. */
  public static Trial fenced(Trial trial) {
    return trial.workload(fenced()).faults(ClusterFaults.crashes()).time(ofSeconds(20));
  }

  /** For the replicated lock: applies {@code Plan.everything()}. */
  public static Trial everything(Trial trial) {
    return trial.workload(fenced()).faults(Plan.everything()).time(ofSeconds(20));
  }

  /**
   * For the replicated lock: injects power loss with and without a torn write. Slow syncs leave
   * unsynced data to lose. The lock seldom writes, so syncs stall before each torn write.
   */
  public static Trial onDisks(Trial trial) {
    return trial
        .workload(fenced())
        .faults(
            Plan.together(
                slowSync(all(), ofSeconds(2))
                    .every(ofSeconds(8))
                    .lasting(ofMillis(1700))
                    .after(ofMillis(1500)),
                slowSync(all(), ofMillis(40))
                    .every(ofSeconds(8))
                    .lasting(ofSeconds(5))
                    .after(ofSeconds(4)),
                tornWrite(all()).every(ofSeconds(8)).lasting(ofMillis(300)).after(ofSeconds(3)),
                powerLoss(all()).every(ofSeconds(8)).lasting(ofMillis(300)).after(ofSeconds(5))))
        .time(ofSeconds(18));
  }

  /**
   * For the replicated lock: injects full disks and failing syncs, which make nodes exit and
   * restart.
   */
  public static Trial onBadDisks(Trial trial) {
    return trial
        .workload(fenced())
        .faults(
            Plan.together(
                fullDisk(minority())
                    .every(ofSeconds(7))
                    .lasting(ofMillis(1500))
                    .after(ofSeconds(1)),
                failSync(minority())
                    .every(ofSeconds(7))
                    .lasting(ofMillis(1500))
                    .after(ofSeconds(4))))
        .time(ofSeconds(14));
  }
}
