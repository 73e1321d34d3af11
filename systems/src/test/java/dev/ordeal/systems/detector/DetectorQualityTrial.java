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
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures the failure detectors under the same faults, and tests the means that {@code
 * systems/README.md} quotes, to within a quarter.
 */
@Tag("benchmark")
class DetectorQualityTrial {
  private static final int TRIALS = Integer.getInteger("ordeal.seeds", 20);

  @TempDir private Path store;

  @ParameterizedTest
  @CsvSource({
    "detector-phi, 180, 32, 1200",
    "detector-timer, 640, 27, 1000",
    "detector-ask, 510, 31, 1100"
  })
  void a_detector_is_as_quick_and_as_accurate_as_documented(
      String system, double detectionMillis, double mistakes, double mistakeMillis) {
    var metrics = new TreeMap<String, List<Long>>();
    for (long seed = 1; seed <= TRIALS; seed++) {
      var trial = Trial.named("quality").on(Clusters.simulated(system)).seed(seed).quiet();
      var run = DetectorTrials.correct(trial.store(RunStore.at(store))).run().assertValid();
      Map<String, ?> stats = run.verdict().parts().get("suspicions").stats();
      stats.forEach((name, value) ->
          metrics.computeIfAbsent(name, any -> new ArrayList<>()).add((Long) value));
    }
    System.out.printf("%s, seeds 1 to %d:%n", system, TRIALS);
    var means = new TreeMap<String, Double>();
    metrics.forEach((name, values) ->
        means.put(name, values.stream().mapToLong(Long::longValue).average().orElseThrow()));
    means.forEach((name, mean) -> System.out.printf("  %s %.0f%n", name, mean));

    var quarter = Percentage.withPercentage(25);
    assertThat(means.get("detection-time-ms")).isCloseTo(detectionMillis, quarter);
    assertThat(means.get("mistakes")).isCloseTo(mistakes, quarter);
    assertThat(means.get("mistake-duration-ms")).isCloseTo(mistakeMillis, quarter);
  }
}
