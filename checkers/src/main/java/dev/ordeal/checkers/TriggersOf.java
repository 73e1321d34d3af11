package dev.ordeal.checkers;

import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.timeline.internal.shared.Moment;
import dev.ordeal.checkers.timeline.internal.shared.PlanMarks;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a plan of faults waited for, and whether it happened, as the ops of the nemesis tell: each
 * {@code watch} says {@code when} and which {@code plan}, each {@code hit} of the same {@code id}
 * that it did.
 */
public final class TriggersOf {

  private TriggersOf() {}

  /**
   * Something that was waited for.
   *
   * @param when what, in the words of the plan
   * @param plan what was to be done then
   * @param watched how often it was waited for
   * @param hits when it happened, in nanoseconds since the trial began
   */
  public record Trigger(String when, String plan, int watched, List<Long> hits) {

    /** Copies its hits. */
    public Trigger {
      hits = List.copyOf(hits);
    }
  }

  /**
   * Returns whether the op at a position completes an injection or a heal. Marks of the plan, such
   * as a trigger or a skipped turn, do not.
   */
  public static boolean isFault(History history, int at) {
    return history.process(at) == Op.NEMESIS
        && history.type(at) == Op.Type.INFO
        && !PlanMarks.isMark(history.f(at));
  }

  /** Whether the nemesis only says by this that it waits for something, or that it came. */
  public static boolean isTrigger(String f) {
    return PlanMarks.isTrigger(f);
  }

  /** What was waited for in a trial, in the order in which that began. */
  public static List<Trigger> history(History history) {
    var alike = new LinkedHashMap<List<String>, List<Moment>>();
    for (var watch : FaultTimeline.of(history, Map.of()).watches()) {
      var what = List.of(watch.condition(), watch.plan());
      alike.computeIfAbsent(what, any -> new ArrayList<>()).add(watch.hit());
    }
    var triggers = new ArrayList<Trigger>();
    alike.forEach(
        (what, hits) -> {
          var times = hits.stream().filter(Moment::happened).map(Moment::time).toList();
          triggers.add(new Trigger(what.get(0), what.get(1), hits.size(), times));
        });
    return triggers;
  }
}
