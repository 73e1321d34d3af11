package dev.ordeal.harness;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.finalstate.OtherNames;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The anomalies that a test expects the checker to find. A run meets the expectation if it has at
 * least one of them, or a witness that one of these {@link OtherNames} also fits.
 */
record ExpectedAnomalies(Set<String> names) {
  ExpectedAnomalies {
    if (names.isEmpty()) {
      throw new IllegalArgumentException("anomalies must not be empty");
    }
  }

  /** Returns the distinct names of the anomalies of a run. */
  static List<String> foundIn(Run run) {
    return run.verdict().anomalies().stream().map(Anomaly::name).distinct().toList();
  }

  boolean areMetBy(Run run) {
    return foundIn(run).stream().anyMatch(names::contains)
        || names.stream().anyMatch(name -> OtherNames.include(run.verdict(), name));
  }

  /** Returns the names, sorted and joined by "or". */
  String text() {
    return names.stream().sorted().collect(Collectors.joining(" or "));
  }
}
