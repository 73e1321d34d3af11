package dev.ordeal.systems.counter;

import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.slow;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.systems.ClusterFaults;
import dev.ordeal.workloads.Counters;

/**
 * Defines the workloads and fault plans for the replicated counters, independently of the backend.
 */
public final class CounterTrials {
  private CounterTrials() {}

  /** Partitions replicas for longer than the others retry, so that they miss updates. */
  public static Trial cutOff(Trial trial) {
    return trial
        .workload(Counters.of(CounterClient.PLAIN).named().exact())
        .faults(partition(Shape.RANDOM_HALVES).every(ofSeconds(3)).lasting(ofMillis(1500)))
        .time(ofSeconds(5));
  }

  /**
   * Applies the faults of {@link #cutOff} to a single counter. Each client reads it at its own node
   * at the end, a second after the partition has healed.
   */
  public static Trial apart(Trial trial) {
    return cutOff(trial).workload(Counters.of(CounterClient.PLAIN).exact()).time(ofSeconds(4));
  }

  /** Slows links, so that updates are retransmitted and counted twice. */
  public static Trial slowLinks(Trial trial) {
    return trial
        .workload(Counters.of(CounterClient.PLAIN).named().exact())
        .faults(slow(Shape.RANDOM_HALVES, ofMillis(80)).every(ofSeconds(3)).lasting(ofSeconds(1)))
        .time(ofSeconds(5));
  }

  private static Trial correct(Trial trial) {
    return trial
        .workload(Counters.of(CounterClient.IN_SESSIONS).named().exact())
        .concurrency(20)
        .recovery(ofSeconds(40));
  }

  /** Applies all faults that a correct system must tolerate. */
  public static Trial everything(Trial trial) {
    return correct(trial).faults(Plan.everything()).time(ofSeconds(10));
  }

  /** Makes replicas leave and rejoin, or replaces them with empty nodes. */
  public static Trial members(Trial trial) {
    return correct(trial).faults(ClusterFaults.memberChanges()).time(ofSeconds(10));
  }
}
