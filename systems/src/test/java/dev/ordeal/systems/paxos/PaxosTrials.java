package dev.ordeal.systems.paxos;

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
import dev.ordeal.workloads.Decisions;
import dev.ordeal.workloads.Stores;

/** Defines the workloads and fault plans for the Paxos variants, independently of the backend. */
public final class PaxosTrials {
  private PaxosTrials() {}

  /**
   * For majority votes alone: slows links, so that the next round starts before the previous result
   * has arrived. Many clients propose at once, so that there are competing proposals despite the
   * delays.
   */
  public static Trial votes(Trial trial) {
    return trial
        .workload(Decisions.of(DecisionClient.connector()))
        .concurrency(25)
        .faults(slow(Shape.EVERYBODY, ofMillis(50)).once(ofSeconds(7)).after(ofSeconds(1)))
        .time(ofSeconds(8));
  }

  /** For single-decree Paxos: combines slow links, partitions, pauses and crashes. */
  public static Trial single(Trial trial) {
    return trial
        .workload(Decisions.of(DecisionClient.connector()))
        .faults(
            Plan.together(
                slow(Shape.RANDOM_HALVES, ofMillis(200)).every(ofSeconds(3)).lasting(ofSeconds(2)),
                partition(Shape.RANDOM_HALVES).every(ofSeconds(4)).lasting(ofSeconds(1)),
                pause(minority()).every(ofSeconds(5)).lasting(ofSeconds(1)),
                kill(minority()).every(ofSeconds(6)).lasting(ofSeconds(1))))
        .time(ofSeconds(16));
  }

  /** For single-decree Paxos: applies {@code Plan.everything()}. */
  public static Trial everything(Trial trial) {
    return trial
        .workload(Decisions.of(DecisionClient.connector()))
        .concurrency(20)
        .faults(Plan.everything())
        .time(ofSeconds(20));
  }

  /**
   * For the Paxos log: combines slow links, partitions, pauses and crashes, aimed mainly at the
   * leader.
   */
  public static Trial log(Trial trial) {
    return log(trial, kill(all()).every(ofSeconds(9)).lasting(ofMillis(300)).after(ofSeconds(4)));
  }

  private static Trial log(Trial trial, Plan crashesOfAll) {
    return trial
        .workload(Stores.of(RingClient.connector()).cas(0.2).linearizable())
        .concurrency(20)
        .faults(
            Plan.together(
                slow(Shape.MAJORITIES_RING, ofMillis(100))
                    .every(ofSeconds(5))
                    .lasting(ofSeconds(2)),
                partition(Shape.RANDOM_HALVES).every(ofSeconds(4)).lasting(ofSeconds(1)),
                pause(leader()).every(ofSeconds(6)).lasting(ofMillis(800)),
                kill(leader()).every(ofSeconds(7)).lasting(ofSeconds(1)),
                crashesOfAll))
        .time(ofSeconds(14));
  }
}
