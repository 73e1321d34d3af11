package dev.ordeal.systems.cut;

import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.slow;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.systems.ClusterFaults;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.TransactionClient;

/**
 * Defines the workload and fault plans for the multi-branch banks (distributed snapshots),
 * independently of the backend.
 */
public final class CutTrials {
  private CutTrials() {}

  /** Slows links periodically, so that more transfers are in flight. */
  public static Trial slowLinks(Trial trial) {
    return trial
        .workload(bank())
        .faults(slow(Shape.HALVES, ofMillis(20)).every(ofSeconds(2)).lasting(ofSeconds(1)))
        .time(ofSeconds(6));
  }

  /** Overlaps pauses, partitions and crashes with power loss on all nodes. */
  public static Trial powerLosses(Trial trial) {
    return trial
        .workload(bank())
        .faults(
            Plan.together(
                ClusterFaults.crashes(),
                powerLoss(all()).every(ofSeconds(3)).lasting(ofMillis(100))))
        .time(ofSeconds(14));
  }

  /**
   * Injects power loss on one or all nodes, with slow links and disks so that many transfers are in
   * flight. Uses one client per node, because each power loss leaves indeterminate transfers, and
   * the balances cannot resolve many of them.
   */
  public static Trial losses(Trial trial) {
    return trial
        .workload(bank())
        .concurrency(5)
        .faults(
            Plan.together(
                slowSync(all(), ofMillis(15)).once(ofSeconds(11)),
                powerLoss(all()).every(ofMillis(2000)).lasting(ofMillis(50)),
                powerLoss(one()).every(ofMillis(400)).lasting(ofMillis(50)),
                slow(Shape.RANDOM_HALVES, ofMillis(10))
                    .every(ofMillis(700))
                    .lasting(ofMillis(600))))
        .time(ofSeconds(12));
  }

  private static Workload bank() {
    return Bank.of(TransactionClient.connector(ofSeconds(3))).strictlySerializable();
  }
}
