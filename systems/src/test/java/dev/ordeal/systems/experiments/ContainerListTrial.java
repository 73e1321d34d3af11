package dev.ordeal.systems.experiments;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the whole list of experiments on the lock, the ring and two-phase commit in containers. */
@Tag("long")
@RequiresContainers
@ExtendWith(OrdealExtension.class)
class ContainerListTrial {
  @ParameterizedTest
  @ValueSource(strings = {"lock-lease", "ring-sloppy", "2pc-forgetful"})
  void a_buggy_version_is_invalid(String system, Trial trial) {
    Run run = ExampleCluster.inContainers(system, trial).failFast().run();

    KnownBugs.assertFound(system, run);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock-fenced", "ring-atomic", "2pc-durable"})
  void a_correct_version_is_valid(String system, Trial trial) {
    ExampleCluster.inContainers(system, trial).run().assertValid();
  }
}
