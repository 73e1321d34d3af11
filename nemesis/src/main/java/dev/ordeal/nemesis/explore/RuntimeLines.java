package dev.ordeal.nemesis.explore;

import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.timeline.FaultTrait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Separates the lines that real nodes log while they run from those of their start-up, which would
 * hardly ever fire a trigger. A line counts if a node logs it before that node is first ended, and
 * either after a fault has begun or repeatedly. Thread-safe.
 */
final class RuntimeLines {
  /** Lines that are closer together count as one occurrence, since a start may log a list. */
  private static final Duration BURST = Duration.ofSeconds(1);

  private final Map<Line, List<Instant>> times = new HashMap<>();

  private record Line(String node, String template) {}

  synchronized void add(String node, String template, Instant time) {
    var earlier = times.computeIfAbsent(new Line(node, template), any -> new ArrayList<>());
    if (earlier.isEmpty() || time.isAfter(earlier.get(earlier.size() - 1).plus(BURST))) {
      earlier.add(time);
    }
  }

  /**
   * Returns how often each template that counts was logged.
   *
   * @param began the time at which the history began
   */
  synchronized Map<String, Long> counts(List<AppliedFault> faults, Instant began) {
    Instant firstFault = first(faults, began);
    var counts = new TreeMap<String, Long>();
    times.forEach((line, all) -> {
      var endings =
          faults.stream()
              .filter(fault -> fault.has(FaultTrait.ENDS_PROCESS))
              .filter(fault -> fault.targets().mayAffect(line.node))
              .toList();
      var before = all.stream().filter(first(endings, began)::isAfter).toList();
      if (before.size() > 1 || before.stream().anyMatch(firstFault::isBefore)) {
        counts.merge(line.template, (long) before.size(), Long::sum);
      }
    });
    return counts;
  }

  private static Instant first(List<AppliedFault> faults, Instant began) {
    return faults.isEmpty() ? Instant.MAX : began.plusNanos(faults.get(0).began().time());
  }
}
