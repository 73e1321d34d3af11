package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.NodeCrash;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * A crash of a node that the nemesis did not kill, with the time at which it happened.
 *
 * @param time in nanoseconds since the trial began
 * @param cause an injected fault that may explain the crash, such as a full disk, to which a
 *     correct node may respond by exiting
 */
public record Crash(NodeCrash report, long time, Optional<AppliedFault> cause) {
  /** Returns the crashes that a run recorded, in order. */
  public static List<Crash> in(FaultTimeline timeline) {
    var crashes = new ArrayList<Crash>();
    for (var report : FinalHeal.reports(timeline.history())) {
      report.event().crashes().forEach(one -> crashes.add(of(one, report.op().time(), timeline)));
    }
    crashes.sort(Comparator.comparingLong(Crash::time));
    return crashes;
  }

  private static Crash of(NodeCrash report, long reported, FaultTimeline timeline) {
    long time = Math.max(0, reported - report.ago().toNanos());
    var cause =
        timeline.faults().stream()
            .filter(fault -> fault.targets().mayAffect(report.node()) && explains(fault, time))
            .filter(fault -> !fault.leftFilesIntact(report.node()))
            .reduce((earlier, later) -> later);
    return new Crash(report, time, cause);
  }

  /** A node may detect damage late, or find at any later time that it is not a member. */
  private static boolean explains(AppliedFault fault, long time) {
    return fault.has(FaultTrait.DAMAGES_DATA) || fault.has(FaultTrait.ADDS_MEMBER)
        ? fault.began().time() <= time
        : fault.has(FaultTrait.MAY_CRASH_NODE)
            && fault.overlaps(time - Thresholds.CRASH_GRACE.toNanos(), time);
  }

  /** Returns one sentence per node, and another one for its crashes that a fault explains. */
  public static List<String> sentences(List<Crash> crashes) {
    var groups = new LinkedHashMap<List<Object>, List<Crash>>();
    for (Crash crash : crashes) {
      List<Object> key = List.of(crash.report.node(), crash.cause.isPresent());
      groups.computeIfAbsent(key, any -> new ArrayList<>()).add(crash);
    }
    return groups.values().stream().map(alike -> alike.get(0).sentence(alike.size())).toList();
  }

  private String sentence(int times) {
    return "%s crashed %s%s at %s: it %s; %s"
        .formatted(
            report.node(),
            cause.map(fault -> "after the injected " + fault.kind()).orElse("by itself"),
            times == 1 ? "" : " " + times + " times, first",
            Notation.moment(time),
            report.reason(),
            report.lastLine().isEmpty()
                ? "it printed nothing."
                : "its log ends: " + report.lastLine());
  }
}
