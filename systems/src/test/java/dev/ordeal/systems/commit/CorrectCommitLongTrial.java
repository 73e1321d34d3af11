package dev.ordeal.systems.commit;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.internal.disks.FuseSupport;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the correct two-phase commit variants on real nodes, under each fault separately and under
 * combined faults. Each variant meets each plan on one backend, and each backend runs each plan.
 */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class CorrectCommitLongTrial {
  /** Omits the plans that stop nodes more often than a JVM can start. Slower versions follow. */
  static List<String> plans() {
    return CommitTrials.faults().keySet().stream()
        .filter(plan ->
            !Set.of("kill while links are slow", "power while syncs are slow").contains(plan))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("plans")
  void processes(String plan, Trial trial) {
    var nodes = Clusters.processes(variant(plan, 0));
    RealNodes.assertValid(withFaults(plan, trial.on(nodes)));
  }

  @ParameterizedTest
  @MethodSource("plans")
  @RequiresContainers
  void containers(String plan, Trial trial) {
    var nodes = Clusters.containers(variant(plan, 1));
    RealNodes.assertValid(withFaults(plan, trial.on(nodes)));
  }

  /** Slow syncs leave unsynced data to lose. */
  @ParameterizedTest
  @FieldSource("dev.ordeal.systems.commit.CommitTrials#CORRECT")
  void processes_on_disks_that_lose_power(String system, Trial trial) {
    FuseSupport.problem().ifPresent(Assumptions::abort);
    var plan =
        Plan.parse(
            "slow-sync all 30 ms, once for 19 s after 500 ms; and power-loss one, once for 60 ms"
                + " after 4 s; and power-loss all, once for 60 ms after 12 s");
    assertValid(trial.on(Clusters.processes(system).withDisks()), plan);
  }

  /**
   * Slow links keep many transactions between the two phases. A probe can confirm the delay only if
   * it exceeds the latency of a busy node.
   */
  @ParameterizedTest
  @FieldSource("dev.ordeal.systems.commit.CommitTrials#CORRECT")
  @RequiresContainers
  void containers_that_crash_while_links_are_slow(String system, Trial trial) {
    var plan =
        Plan.parse(
            "slow everybody 100 ms, once for 16 s after 3 s; and kill minority, once for 150 ms"
                + " after 7 s; and kill one, once for 700 ms after 14 s");
    assertValid(trial.on(Clusters.containers(system)), plan);
  }

  /**
   * The simulation slows all links by 15 ms. On real nodes, a probe can confirm neither so short a
   * delay, nor a partition of links that are all slow as well.
   */
  private static Trial withFaults(String plan, Trial nodes) {
    Trial alone = CommitTrials.alone(nodes, plan);
    return plan.equals("partition while links are slow")
        ? alone.faults(
            Plan.parse(
                "slow isolate-one 200 ms, once for 9 s after 500 ms; and partition random-halves,"
                    + " 1400 ms of every 2200 ms after 1 s"))
        : alone;
  }

  private static void assertValid(Trial nodes, Plan plan) {
    RealNodes.assertValid(
        nodes.workload(CommitTrials.workload("appends")).faults(plan).time(ofSeconds(20)));
  }

  private static String variant(String plan, int offset) {
    int turn = plans().indexOf(plan) + offset;
    return CommitTrials.CORRECT.get(turn % CommitTrials.CORRECT.size());
  }
}
