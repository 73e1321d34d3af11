package dev.ordeal.systems.detector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the quality of the failure detectors under the same faults, and prints the metrics that
 * {@code systems/README.md} quotes.
 */
@Tag("long")
@Tag("measurement")
class DetectorQualityTrial {
  private static final int TRIALS = Integer.getInteger("ordeal.seeds", 20);

  @TempDir private Path store;

  @ParameterizedTest
  @ValueSource(strings = {"detector-phi", "detector-timer", "detector-ask"})
  void metrics(String system) {
    var metrics = new TreeMap<String, List<Long>>();
    for (long seed = 1; seed <= TRIALS; seed++) {
      var trial = Trial.named("quality").on(Clusters.simulated(system)).seed(seed).quiet();
      var run = DetectorTrials.correct(trial.store(RunStore.at(store))).run().assertValid();
      Map<String, ?> stats = run.verdict().parts().get("suspicions").stats();
      stats.forEach((name, value) ->
          metrics.computeIfAbsent(name, any -> new ArrayList<>()).add((Long) value));
    }
    assertThat(metrics).isNotEmpty();
    System.out.printf("%s, seeds 1 to %d:%n", system, TRIALS);
    metrics.forEach((name, values) ->
        System.out.printf(
            "  %s %.0f%n",
            name, values.stream().mapToLong(Long::longValue).average().orElseThrow()));
  }
}
