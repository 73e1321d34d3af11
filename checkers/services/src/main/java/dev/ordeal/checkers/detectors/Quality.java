package dev.ordeal.checkers.detectors;

import dev.ordeal.checkers.NodeFault;
import dev.ordeal.checkers.internal.budget.Budget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Measures a failure detector by the three metrics of Chen, Toueg and Aguilera, <a
 * href="https://doi.org/10.1109/TC.2002.1004595">On the Quality of Service of Failure
 * Detectors</a>, 2002. Each applies to one node that monitors another. The detection time runs from
 * a crash until the node is permanently suspected. The mistake recurrence time runs from one false
 * suspicion to the next. The mistake duration runs until a false suspicion is withdrawn.
 *
 * <p>The precision is limited by the polling interval. A paused or partitioned node is alive, so
 * suspecting it counts as a mistake.
 */
final class Quality {
  private final Observations seen;
  private final List<Long> detections = new ArrayList<>();
  private final List<Long> recurrences = new ArrayList<>();
  private final List<Long> durations = new ArrayList<>();
  private long mistakes;

  private Quality(Observations seen) {
    this.seen = seen;
  }

  /** Returns the mean of each metric in milliseconds. A metric without samples is omitted. */
  static Map<String, @Nullable Object> of(Observations seen) {
    var quality = new Quality(seen);
    for (var observer : seen.results().entrySet()) {
      for (String other : seen.results().keySet()) {
        if (!other.equals(observer.getKey())) {
          quality.follow(observer.getValue(), other);
        }
      }
      seen.deaths().forEach(death -> quality.detect(observer.getKey(), death));
    }
    var metrics = new LinkedHashMap<String, @Nullable Object>();
    put(metrics, "detection-time-ms", quality.detections);
    metrics.put("mistakes", quality.mistakes);
    put(metrics, "mistake-recurrence-time-ms", quality.recurrences);
    put(metrics, "mistake-duration-ms", quality.durations);
    return metrics;
  }

  private static void put(Map<String, @Nullable Object> metrics, String name, List<Long> nanos) {
    if (!nanos.isEmpty()) {
      double mean = nanos.stream().mapToLong(Long::longValue).average().orElseThrow();
      metrics.put(name, Duration.ofNanos((long) mean).toMillis());
    }
  }

  /** Records the detection time, if the observer was running throughout the crash. */
  private void detect(String observer, NodeFault death) {
    if (observer.equals(death.node())
        || Observations.watchesSince(seen.absences(observer), death, death.healing())
            != death.done()) {
      return;
    }
    OptionalLong since = OptionalLong.empty();
    for (PollResult result : seen.results().getOrDefault(observer, List.of())) {
      Budget.spend(1);
      if (result.begin() > death.done() && result.end() < death.healing()) {
        since =
            !result.suspects(death.node())
                ? OptionalLong.empty()
                : since.isPresent() ? since : OptionalLong.of(result.end());
      }
    }
    since.ifPresent(at -> detections.add(at - death.asked()));
  }

  /** Records one node's false suspicions of another. */
  private void follow(List<PollResult> results, String other) {
    PollResult before = null;
    PollResult mistake = null;
    PollResult lastMistake = null;
    for (PollResult result : results) {
      Budget.spend(1);
      boolean isNew = before != null && !before.suspects(other) && result.suspects(other);
      if (before != null && isNew && seen.isAlive(other, before.begin(), result.end())) {
        mistakes++;
        if (lastMistake != null) {
          recurrences.add(result.end() - lastMistake.end());
        }
        mistake = result;
        lastMistake = result;
      } else if (mistake != null && !result.suspects(other)) {
        if (seen.isAlive(other, mistake.begin(), result.end())) {
          durations.add(result.end() - mistake.end());
        }
        mistake = null;
      }
      before = result;
    }
  }
}
