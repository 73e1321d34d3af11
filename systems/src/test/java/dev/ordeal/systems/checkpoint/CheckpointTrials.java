package dev.ordeal.systems.checkpoint;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.leader;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.TransactionClient;

/**
 * Defines the workloads and fault plans for the checkpointing stores, independently of the backend.
 */
public final class CheckpointTrials {
  private static final Client.Connector CLIENT = TransactionClient.connector(ofSeconds(3));

  private CheckpointTrials() {}

  /** Kills the node that holds the store between two checkpoints. */
  public static Trial restarts(Trial trial) {
    return trial
        .workload(Appends.of(CLIENT).strictlySerializable())
        .faults(restarting())
        .time(ofSeconds(10));
  }

  /** Kills the node while its disk is so slow that most kills interrupt a checkpoint. */
  public static Trial restartsWhileSaving(Trial trial) {
    return trial
        .workload(Bank.of(CLIENT).strictlySerializable())
        .faults(Plan.together(slowSync(all(), ofMillis(100)).once(ofSeconds(9)), restarting()))
        .time(ofSeconds(10));
  }

  private static Plan restarting() {
    return kill(leader()).every(ofMillis(1700)).lasting(ofMillis(100)).after(ofSeconds(1));
  }

  /** Combines restarts, pauses and partitions. */
  public static Trial crashes(Trial trial) {
    return bank(trial, crashes());
  }

  /** Combines restarts, pauses and partitions with slow syncs and power loss. */
  public static Trial onDisks(Trial trial) {
    return bank(trial, powerLosses());
  }

  /**
   * Applies the faults of {@link #onDisks} to a list-append workload, whose reads reveal whether
   * each transaction committed.
   */
  public static Trial listsOnDisks(Trial trial) {
    return onDisks(trial).workload(Appends.of(CLIENT).strictlySerializable());
  }

  private static Plan powerLosses() {
    return Plan.together(
        crashes(),
        slowSync(all(), ofMillis(20)).every(ofSeconds(4)).lasting(ofSeconds(3)),
        powerLoss(all()).every(ofSeconds(4)).lasting(ofMillis(200)).after(ofSeconds(3)));
  }

  private static Plan crashes() {
    return Plan.together(
        restarting(),
        pause(leader()).every(ofSeconds(5)).lasting(ofMillis(600)),
        partition(Shape.RANDOM_HALVES).every(ofSeconds(6)).lasting(ofSeconds(1)));
  }

  private static Trial bank(Trial trial, Plan faults) {
    return trial
        .workload(Bank.of(CLIENT).strictlySerializable())
        .faults(faults)
        .time(ofSeconds(14));
  }
}
