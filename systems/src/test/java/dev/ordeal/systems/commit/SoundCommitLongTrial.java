package dev.ordeal.systems.commit;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.RealNodes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the correct two-phase commit variants on real nodes, under each fault separately and under
 * combined faults. Each variant meets each plan on one backend, and each backend runs each plan.
 */
@Tag("long")
@ExtendWith(OrdealExtension.class)
class SoundCommitLongTrial {
  static Set<String> plans() {
    return CommitTrials.faults().keySet();
  }

  @ParameterizedTest
  @MethodSource("plans")
  void processes(String plan, Trial trial) {
    var nodes = Clusters.processes(variant(plan, 0));
    RealNodes.seed().assertValid(CommitTrials.alone(trial.on(nodes), plan));
  }

  @ParameterizedTest
  @MethodSource("plans")
  @RequiresContainers
  void containers(String plan, Trial trial) {
    var nodes = Clusters.containers(variant(plan, 1));
    RealNodes.seed().assertValid(CommitTrials.alone(trial.on(nodes), plan));
  }

  private static String variant(String plan, int offset) {
    int turn = List.copyOf(plans()).indexOf(plan) + offset;
    return CommitTrials.SOUND.get(turn % CommitTrials.SOUND.size());
  }
}
