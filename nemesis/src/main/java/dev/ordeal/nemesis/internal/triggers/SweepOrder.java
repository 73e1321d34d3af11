package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.agent.PointName;
import dev.ordeal.nemesis.internal.triggers.PointSweeper.Timing;

/**
 * The order of a sweep's faults, which gets the most out of a short budget. The faults are divided
 * into parts, and the points of the current part and of all earlier ones are armed. This class is
 * mutable and not thread-safe.
 */
final class SweepOrder {

  enum Part {
    /** Exceptions and delays, which need no restart. */
    CALLS,
    /** Crashes at the first call path of each site. */
    FIRST_PATHS,
    OTHER_PATHS,
    LAST;

    static Part of(PointName point, Timing timing) {
      return switch (timing) {
        case FIRST -> CALLS;
        case LAST -> LAST;
        case IMMEDIATE, ISOLATED -> point.caller().isEmpty() ? FIRST_PATHS : OTHER_PATHS;
      };
    }
  }

  private Part current = Part.CALLS;

  boolean arms(Part part) {
    return part.compareTo(current) <= 0;
  }

  /** Skips the parts before the earliest one that still has a fault. */
  void skipTo(Part earliest) {
    current = arms(earliest) ? current : earliest;
  }

  /** Returns to the part of a point that has just been discovered, if that is earlier. */
  void returnTo(Part part) {
    current = arms(part) ? part : current;
  }

  /** Continues with the next part, and returns whether there was one. */
  boolean advance() {
    if (current == Part.LAST) {
      return false;
    }
    current = Part.values()[current.ordinal() + 1];
    return true;
  }
}
