package dev.ordeal.systems.simulator;

import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Fault.powerLoss;
import static dev.ordeal.nemesis.Targets.leader;
import static dev.ordeal.nemesis.Targets.machine;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.containers.Swarm;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.ring.RingClient;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Stores;
import dev.ordeal.workloads.TransactionClient;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests faults of whole machines, with five nodes on two machines: the machines are partitioned
 * from each other, paused, and lose power.
 */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class MachinesTrial {
  private static final String SWARM = "ordeal.swarm";

  /** Pairs a correct system with a buggy system of the same kind. */
  enum Kind {
    LOCK("lock-fenced", "lock-lease", "stale-token-write") {
      @Override
      Workload workload() {
        return Locks.fenced(Clusters.CLIENT, ofMillis(500));
      }

      /* The bug shows only if the leader is paused for longer than the lease. */
      @Override
      Targets sleepers() {
        return leader();
      }
    },
    RING("ring-atomic", "ring-sloppy", "stale-read") {
      @Override
      Workload workload() {
        return Stores.of(RingClient.connector()).onRing().linearizable();
      }
    },
    COMMIT("2pc-durable", "2pc-impatient", "fractured-commit", "lost-append") {
      @Override
      Workload workload() {
        return Appends.lists(TransactionClient.connector(ofSeconds(3)));
      }
    };

    private final String correct;
    private final String buggy;
    private final Set<String> anomalies;

    Kind(String correct, String buggy, String... anomalies) {
      this.correct = correct;
      this.buggy = buggy;
      this.anomalies = Set.of(anomalies);
    }

    abstract Workload workload();

    Targets sleepers() {
      return machine();
    }
  }

  private static Trial under(Trial trial, Kind kind) {
    return trial
        .workload(kind.workload())
        .faults(
            Plan.together(
                partition(Shape.ISOLATE_MACHINE).every(ofSeconds(6)).lasting(ofMillis(1500)),
                pause(kind.sleepers()).every(ofMillis(1500)).lasting(ofMillis(800)),
                powerLoss(machine()).every(ofSeconds(15)).lasting(ofMillis(500))))
        .recovery(ofSeconds(40));
  }

  /**
   * Asserts that the buggy system shows its anomaly and that the correct system passes under the
   * same faults.
   */
  private static void judge(Kind kind, Trial trial, Function<String, Backend> backend) {
    Seeds.configured(1)
        .assertAnomaly(under(trial.on(backend.apply(kind.buggy)), kind), kind.anomalies, 0.9);
    Seeds.configured(1).assertValid(under(trial.on(backend.apply(kind.correct)), kind));
  }

  @Test
  void simulated(Trial trial) {
    all_simulated(Kind.LOCK, trial);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("benchmark")
  void all_simulated(Kind kind, Trial trial) {
    judge(
        kind,
        trial.time(ofSeconds(15)),
        system ->
            Clusters.simulated(system).machine("a", "n1", "n3", "n5").machine("b", "n2", "n4"));
  }

  /** Runs on the engines that {@code .ci/swarm.sh up} starts. */
  @ParameterizedTest
  @EnumSource
  @Tag("benchmark")
  @EnabledIfSystemProperty(named = SWARM, matches = ".+", disabledReason = "no swarm")
  void containers(Kind kind, Trial trial) {
    var swarm = Swarm.of(System.getProperty(SWARM));
    judge(kind, trial.time(ofSeconds(15)), system -> Clusters.containers(system).on(swarm));
  }
}
