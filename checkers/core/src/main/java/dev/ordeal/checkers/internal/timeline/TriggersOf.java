package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.checkers.internal.events.RunEvent.Watch;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the triggers of a fault plan in a history, and when they fired. A trigger is a condition
 * that the plan waits for before it starts a nested plan. The nemesis op {@code watch} records the
 * condition and the nested plan, under the keys {@code when} and {@code plan}. A later op {@code
 * hit} with the same {@code id} records that the trigger fired.
 */
public final class TriggersOf {
  private TriggersOf() {}

  /**
   * A condition that a fault plan waited for.
   *
   * @param when the condition, as the plan's text describes it
   * @param plan the plan that starts when the condition holds
   * @param watched how often the plan waited for the condition
   * @param hits when the trigger fired, in nanoseconds since the run began
   */
  public record Trigger(String when, String plan, int watched, List<Long> hits) {

    /** Creates a trigger with a copy of the list. */
    public Trigger {
      hits = List.copyOf(hits);
    }
  }

  /**
   * Returns whether the op at a position completes the injection or the heal of a fault. Returns
   * false for nemesis ops that only log the fault plan's progress, such as a trigger that fired or
   * a fault that was skipped.
   */
  public static boolean isFault(History history, int at) {
    return history.process(at) == Op.NEMESIS
        && history.type(at) == Op.Type.INFO
        && !EventCodec.isMark(history.f(at));
  }

  /**
   * Returns the conditions (triggers) that the fault plan waited for in a history, in the order in
   * which it began to wait for them.
   */
  public static List<Trigger> history(History history) {
    var alike = new LinkedHashMap<List<String>, List<InjectionId>>();
    var watched = new HashSet<InjectionId>();
    var hits = new HashMap<InjectionId, Long>();
    for (Op op : Events.ops(history)) {
      if (op.type().completes() || history.partner(op.index()) < 0) {
        continue;
      }
      Op done = history.get(history.partner(op.index()));
      RunEvent event = EventCodec.decode(done);
      if (event instanceof Watch watch && !watch.id().isOfExperiment() && watched.add(watch.id())) {
        var what = List.of(watch.condition(), watch.plan());
        alike.computeIfAbsent(what, any -> new ArrayList<>()).add(watch.id());
      } else if (event instanceof Hit hit && watched.contains(hit.id())) {
        hits.putIfAbsent(hit.id(), done.time());
      }
    }
    var triggers = new ArrayList<Trigger>();
    alike.forEach((what, ids) -> {
      var times = ids.stream().flatMap(id -> Stream.ofNullable(hits.get(id))).toList();
      triggers.add(new Trigger(what.get(0), what.get(1), ids.size(), times));
    });
    return triggers;
  }
}
