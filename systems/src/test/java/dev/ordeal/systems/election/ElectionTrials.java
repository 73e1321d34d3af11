package dev.ordeal.systems.election;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Fault.slow;
import static dev.ordeal.nemesis.Fault.slowSync;
import static dev.ordeal.nemesis.Targets.all;
import static dev.ordeal.nemesis.Targets.leader;
import static dev.ordeal.nemesis.Targets.majority;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.nemesis.Mix;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.systems.Clusters;
import dev.ordeal.workloads.Elections;
import java.time.Duration;

/**
 * Defines the workloads and fault plans for the leader election systems. The regular tests and the
 * multi-seed runs share them on every backend.
 */
public final class ElectionTrials {
  /** Several times the timeout for a lost leader. */
  private static final Duration WITHIN = ofSeconds(4);

  private ElectionTrials() {}

  /**
   * For the bully algorithm: partitions the network, so that each side elects its greatest node.
   */
  public static Trial greatest(Trial trial) {
    return trial
        .workload(Elections.exclusive(Clusters.CLIENT, ofSeconds(1)))
        .faults(partition(Shape.RANDOM_HALVES).once(ofSeconds(4)).after(ofMillis(500)))
        .time(ofMillis(4500));
  }

  /**
   * For terms and leases: isolates each node in turn, and then kills, pauses and partitions
   * leaders, with overlapping faults.
   */
  public static Trial terms(Trial trial) {
    return trial
        .workload(Elections.exclusiveTerms(Clusters.CLIENT, WITHIN))
        .faults(
            Plan.rolling(partition(Shape.ISOLATE_ONE))
                .every(ofMillis(1600))
                .lasting(ofMillis(1500))
                .during(ofSeconds(8))
                .then(
                    Plan.together(
                        pause(leader()).every(ofMillis(4000)).lasting(ofMillis(1200)),
                        partition(Shape.RANDOM_HALVES)
                            .every(ofMillis(5000))
                            .lasting(ofMillis(2000)),
                        kill(leader()).every(ofMillis(6000)).lasting(ofMillis(2000)))))
        .time(ofSeconds(28));
  }

  /**
   * Applies {@code Plan.everything()}, including clock jumps and power loss, which granted leases
   * must survive.
   */
  public static Trial everything(Trial trial) {
    return trial
        .workload(Elections.exclusiveTerms(Clusters.CLIENT, WITHIN))
        .faults(Plan.everything())
        .time(ofSeconds(20));
  }

  /**
   * Applies back-to-back partitions, each about as long as an election, together with slow syncs
   * and power loss.
   *
   * <p>Those faults stop nearly every leader before a partition can depose it, and prolong an
   * election beyond one partition. Each node is therefore first isolated in turn, which shows that
   * a running leader steps down.
   */
  public static Trial shifts(Trial trial) {
    return trial
        .workload(Elections.exclusiveTerms(Clusters.CLIENT, WITHIN))
        .faults(
            Plan.rolling(partition(Shape.ISOLATE_ONE))
                .every(ofMillis(3100))
                .lasting(ofMillis(3000))
                .during(ofMillis(15_500))
                .then(
                    Plan.together(
                        Mix.of(2, partition(Shape.RANDOM_HALVES))
                            .or(1, partition(Shape.ONE_WAY))
                            .or(1, partition(Shape.BRIDGE))
                            .every(ofMillis(1300))
                            .lasting(ofMillis(1290)),
                        slow(Shape.MAJORITIES_RING, ofMillis(100))
                            .every(ofMillis(4300))
                            .lasting(ofMillis(1000)),
                        slowSync(all(), ofMillis(20)).every(ofMillis(5000)).lasting(ofMillis(3500)),
                        kill(leader()).every(ofMillis(3100)).lasting(ofMillis(700)),
                        pause(leader()).every(ofMillis(2300)).lasting(ofMillis(800)),
                        powerLoss(majority()).every(ofMillis(700)).lasting(ofMillis(20)))))
        .time(ofSeconds(105));
  }
}
