package dev.ordeal.systems.experiments;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.Simulations;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the whole list of experiments on each simulated example system, with several seeds. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class ClusterListTrial {
  static Stream<String> correct() {
    return ExampleCluster.ALL.stream().flatMap(one -> one.correct().stream());
  }

  static Stream<String> buggy() {
    return ExampleCluster.ALL.stream().flatMap(one -> one.buggy().stream());
  }

  @ParameterizedTest
  @MethodSource("correct")
  void a_correct_version_is_valid(String system, Trial trial) {
    Seeds.configured(1).assertValid(ExampleCluster.simulated(system, trial));
  }

  @ParameterizedTest
  @MethodSource("buggy")
  void a_buggy_version_is_invalid(String system, Trial trial) {
    // Two reads must overlap one slow write. With ten clients, some seeds have no such pair.
    Trial loaded = system.equals("ring-quorum-naive") ? trial.concurrency(40) : trial;
    for (long seed : Simulations.seeds().list()) {
      Run run = ExampleCluster.simulated(system, loaded).seed(seed).failFast().run();

      KnownBugs.assertFound(system, run);
    }
  }
}
