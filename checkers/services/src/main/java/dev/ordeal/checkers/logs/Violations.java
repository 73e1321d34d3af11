package dev.ordeal.checkers.logs;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Collects the anomalies that the user has not allowed, and builds their witnesses. Mutable. */
final class Violations {
  private static final String ELIDED = "..";
  private static final int MOST_SHOWN = 4;

  /**
   * The proof of an anomaly.
   *
   * @param offsets those of {@code keys} that the witness shows of each poll
   * @param ops positions, beginning with the op that violates the guarantee. An invocation is shown
   *     with its completion.
   */
  record Proof(String because, List<String> keys, List<Long> offsets, List<Integer> ops) {
    Proof(String because, String key, List<Long> offsets, List<Integer> ops) {
      this(because, List.of(key), offsets, ops);
    }
  }

  final Findings findings = new Findings();
  private final History history;
  private final Set<LogAnomaly> allowed;

  Violations(History history, Set<LogAnomaly> allowed) {
    this.history = history;
    this.allowed = allowed;
  }

  boolean forbids(LogAnomaly anomaly) {
    return !allowed.contains(anomaly);
  }

  /** Adds an anomaly unless it is allowed. Equal things that it is about count once. */
  void add(LogAnomaly anomaly, Object about, Supplier<Proof> proof) {
    if (forbids(anomaly)) {
      add(anomaly.anomalyName(), about, proof);
    }
  }

  void add(String name, Object about, Supplier<Proof> proof) {
    findings.add(about, name, () -> anomaly(name, proof.get()));
  }

  private Anomaly anomaly(String name, Proof proof) {
    List<Op> witness =
        proof.ops.stream()
            .flatMapToInt(
                at -> IntStream.of(at, history.type(at).completes() ? at : history.partner(at)))
            .filter(at -> at >= 0)
            .distinct()
            .sorted()
            .mapToObj(at -> excerpt(at, proof))
            .toList();
    return new Anomaly(name, proof.because, witness, List.of(), excerpt(proof.ops.get(0), proof));
  }

  /** Returns an op without the polled records that the proof does not need. */
  private Op excerpt(int at, Proof proof) {
    Op op = history.get(at);
    if (!LogSteps.areIn(op.f()) || !(op.value() instanceof List<?> steps)) {
      return op;
    }
    var shown = new ArrayList<@Nullable Object>();
    for (Object step : steps) {
      if (step instanceof List<?> parts
          && parts.size() == 2
          && parts.get(1) instanceof Map<?, ?> byKey
          && !byKey.isEmpty()) {
        var needed = new TreeMap<String, Object>();
        for (String key : proof.keys) {
          if (byKey.get(key) instanceof List<?> records) {
            needed.put(key, excerpt(records, proof.offsets));
          }
        }
        shown.add(List.of("poll", needed.isEmpty() ? ELIDED : needed));
      } else {
        shown.add(step);
      }
    }
    return op.withValue(shown);
  }

  private static List<Object> excerpt(List<?> records, List<Long> offsets) {
    var shown = new ArrayList<Object>();
    int left = MOST_SHOWN;
    for (Object one : records) {
      if (one instanceof List<?> pair
          && !pair.isEmpty()
          && offsets.stream().anyMatch(offset -> offset.equals(LogSteps.offset(pair.get(0))))
          && left-- > 0) {
        shown.add(pair);
      } else if (shown.isEmpty() || !shown.get(shown.size() - 1).equals(ELIDED)) {
        shown.add(ELIDED);
      }
    }
    return shown;
  }
}
