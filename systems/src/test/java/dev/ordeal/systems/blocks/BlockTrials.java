package dev.ordeal.systems.blocks;

import static dev.ordeal.nemesis.Fault.flipBytes;
import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.leader;
import static dev.ordeal.nemesis.Targets.named;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.TransactionClient;

/**
 * Defines the workloads and fault plans for the stores with recovery blocks, independently of the
 * backend.
 */
public final class BlockTrials {
  private static final Client.Connector CLIENT = TransactionClient.connector(ofSeconds(3));

  /** The node that holds the store. */
  private static final String FIRST = "n1";

  private BlockTrials() {}

  /** Kills the node that holds the store after every few transfers. */
  public static Trial restarts(Trial trial) {
    return trial
        .workload(Bank.of(CLIENT).pace(700).strictlySerializable())
        .faults(whileSaving())
        .time(ofSeconds(12));
  }

  /**
   * Corrupts a few bytes on the store's disk just before its node is killed, so that recovery reads
   * them.
   */
  public static Trial damage(Trial trial) {
    return trial
        .workload(Appends.of(CLIENT).pace(500).strictlySerializable())
        .faults(damaged(20))
        .time(ofSeconds(8));
  }

  private static Plan damaged(int bytes) {
    return Plan.together(
        kill(named(FIRST)).every(ofMillis(800)).lasting(ofMillis(100)).after(ofMillis(500)),
        flipBytes(named(FIRST), bytes)
            .every(ofMillis(800))
            .lasting(ofMillis(300))
            .after(ofMillis(499)));
  }

  /** Runs transfers without faults. */
  public static Trial faultFree(Trial trial) {
    return trial
        .workload(Bank.of(CLIENT).strictlySerializable())
        .time(ofSeconds(5))
        .faults(Plan.calm());
  }

  /** Combines restarts, pauses and partitions. */
  public static Trial crashes(Trial trial) {
    return bank(trial, crashes());
  }

  /** Combines restarts, pauses and partitions with slow syncs, power loss and disk corruption. */
  public static Trial onDisks(Trial trial) {
    return bank(
        trial,
        Plan.together(
            crashes(),
            slowSync(all(), ofMillis(50)).every(ofSeconds(4)).lasting(ofSeconds(3)),
            powerLoss(all()).every(ofSeconds(4)).lasting(ofMillis(200)).after(ofSeconds(3)),
            damaged(20)));
  }

  /** Uses so little load that a block may stay unchanged between two saves. */
  public static Trial slowly(Trial trial) {
    return trial
        .workload(Bank.of(CLIENT).pace(15).strictlySerializable())
        .faults(onSlowDisks(kill(leader()).poisson(ofMillis(500)).lasting(ofMillis(20))))
        .time(ofSeconds(60));
  }

  /**
   * Kills the node during each save after the first. The lists are so short that the interrupted
   * append is often a list's only element.
   */
  public static Trial shortLists(Trial trial) {
    return trial
        .workload(Appends.of(CLIENT).pace(300).keys(10, 1_000).strictlySerializable())
        .faults(
            onSlowDisks(
                kill(leader()).every(ofMillis(330)).lasting(ofMillis(20)).after(ofSeconds(1))))
        .time(ofSeconds(6));
  }

  private static Plan onSlowDisks(Plan kills) {
    return Plan.together(
        slowSync(all(), ofMillis(80)).every(ofSeconds(6)).lasting(ofSeconds(5)).after(ofMillis(1)),
        kills);
  }

  /** Applies all faults that a correct system must tolerate. */
  public static Trial everything(Trial trial) {
    return trial
        .workload(Appends.of(CLIENT).pace(500).strictlySerializable())
        .faults(Plan.everything())
        .time(ofSeconds(10));
  }

  private static Plan crashes() {
    return Plan.together(
        kill(leader()).every(ofSeconds(4)).lasting(ofMillis(100)).after(ofSeconds(1)),
        pause(leader()).every(ofSeconds(4)).lasting(ofMillis(600)).after(ofSeconds(3)),
        partition(Shape.RANDOM_HALVES).every(ofSeconds(6)).lasting(ofSeconds(1)));
  }

  private static Trial bank(Trial trial, Plan faults) {
    return trial
        .workload(Bank.of(CLIENT).strictlySerializable())
        .faults(faults)
        .time(ofSeconds(14));
  }

  /**
   * Triggers kills by client progress rather than by time, because a real node may take seconds to
   * start. Responses are sent between saves, so a random delay lets the kill hit a save.
   */
  private static Plan whileSaving() {
    return Plan.whenever(
        Trigger.ok(20, "transfer"),
        kill(leader()).poisson(ofMillis(10)).lasting(ofMillis(20)).during(ofMillis(60)));
  }
}
