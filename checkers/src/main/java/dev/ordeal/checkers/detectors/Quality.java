package dev.ordeal.checkers.detectors;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.NodeFault;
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
    for (var observer : seen.answers().entrySet()) {
      for (String other : seen.answers().keySet()) {
        if (!other.equals(observer.getKey())) {
          quality.follow(observer.getValue(), other);
        }
      }
      seen.deaths().forEach(death -> quality.detect(observer.getKey(), death));
    }
    var figures = new LinkedHashMap<String, @Nullable Object>();
    put(figures, "detection-time-ms", quality.detections);
    figures.put("mistakes", quality.mistakes);
    put(figures, "mistake-recurrence-time-ms", quality.recurrences);
    put(figures, "mistake-duration-ms", quality.durations);
    return figures;
  }

  private static void put(Map<String, @Nullable Object> figures, String name, List<Long> nanos) {
    if (!nanos.isEmpty()) {
      double mean = nanos.stream().mapToLong(Long::longValue).average().orElseThrow();
      figures.put(name, Duration.ofNanos((long) mean).toMillis());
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
    for (Answer answer : seen.answers().getOrDefault(observer, List.of())) {
      Budget.spend(1);
      if (answer.begin() > death.done() && answer.end() < death.healing()) {
        since =
            !answer.suspects(death.node())
                ? OptionalLong.empty()
                : since.isPresent() ? since : OptionalLong.of(answer.end());
      }
    }
    since.ifPresent(at -> detections.add(at - death.asked()));
  }

  /** Records one node's false suspicions of another. */
  private void follow(List<Answer> answers, String other) {
    Answer before = null;
    Answer mistake = null;
    Answer lastMistake = null;
    for (Answer answer : answers) {
      Budget.spend(1);
      boolean isNew = before != null && !before.suspects(other) && answer.suspects(other);
      if (before != null && isNew && seen.isAlive(other, before.begin(), answer.end())) {
        mistakes++;
        if (lastMistake != null) {
          recurrences.add(answer.end() - lastMistake.end());
        }
        mistake = answer;
        lastMistake = answer;
      } else if (mistake != null && !answer.suspects(other)) {
        if (seen.isAlive(other, mistake.begin(), answer.end())) {
          durations.add(answer.end() - mistake.end());
        }
        mistake = null;
      }
      before = answer;
    }
  }
}
