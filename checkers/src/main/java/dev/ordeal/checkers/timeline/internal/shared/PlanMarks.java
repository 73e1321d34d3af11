package dev.ordeal.checkers.timeline.internal.shared;

import dev.ordeal.history.internal.shared.FinalHeal;
import java.util.Set;

/**
 * The names of the nemesis ops that only log a fault plan's progress, such as {@code skip} and
 * {@code watch}. These ops neither inject nor heal a fault.
 */
public final class PlanMarks {
  static final String SKIP = "skip";

  static final String WATCH = "watch";
  static final String HIT = "hit";

  /** Lists, under the key {@code faults}, the faults that the plan must inject, as plan text. */
  public static final String AGENDA = "agenda";

  /**
   * The field of an agenda mark that is true when a plan begins, and false when it has finished.
   */
  public static final String OPEN = "open";

  private static final Set<String> ALL =
      Set.of("phase", WATCH, "unwatch", HIT, SKIP, AGENDA, PointTable.MARK, FinalHeal.LATE_REPORT);

  private PlanMarks() {}

  /** Returns whether this function marks that a trigger waits, or that it fired. */
  public static boolean isTrigger(String f) {
    return f.equals(WATCH) || f.equals(HIT);
  }

  /** Returns whether this function of the nemesis is such a mark. */
  public static boolean isMark(String f) {
    return ALL.contains(f);
  }
}
