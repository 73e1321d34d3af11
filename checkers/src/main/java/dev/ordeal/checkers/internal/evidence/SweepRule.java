package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.facts.internal.shared.RunFacts;
import dev.ordeal.checkers.timeline.internal.shared.PointTable;
import java.util.ArrayList;
import java.util.List;

/** Decides whether a sweep saw the I/O of the program, and exercised it. */
public final class SweepRule {
  private SweepRule() {}

  /** Returns the obligations and findings about the sweep, if the plan has one. */
  public static Evidence check(RunFacts facts) {
    return Evidence.missing(
        PointTable.of(facts.timeline()).map(SweepRule::missedPoints).orElse(List.of()));
  }

  private static List<Gap> missedPoints(PointTable table) {
    var texts = new ArrayList<String>();
    if (!table.hasEnded()) {
      texts.add(
          "The time ended before the sweep did, with %s: raise Trial.time, or narrow the sweep."
              .formatted(table.summary()));
    }
    if (!table.down().isEmpty()) {
      texts.add(
          "The sweep ended with %s, because these nodes stayed down: %s."
              .formatted(table.summary(), String.join(", ", table.down())));
    }
    if (!table.brokenHooks().isEmpty()) {
      texts.add(
          "The sweep misses points, because hooks of the Java agent do not work: %s."
              .formatted(String.join(", ", table.brokenHooks())));
    }
    return texts.stream().map(text -> new Gap(Gap.Cause.SWEEP_INCOMPLETE, text)).toList();
  }
}
