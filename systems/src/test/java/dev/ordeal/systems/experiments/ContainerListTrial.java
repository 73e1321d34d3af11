package dev.ordeal.systems.experiments;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the whole list of experiments in containers. {@link ClusterListTrial} has the other systems.
 */
@Tag("benchmark")
@RequiresContainers
@ExtendWith(OrdealExtension.class)
class ContainerListTrial {
  @Test
  void a_buggy_lock_is_invalid(Trial trial) {
    Run run = ExampleCluster.inContainers("lock-lease", trial).failFast().run();

    KnownBugs.assertFound("lock-lease", run);
  }

  @Test
  void a_correct_lock_is_valid(Trial trial) {
    ExampleCluster.inContainers("lock-fenced", trial).run().assertValid();
  }
}
