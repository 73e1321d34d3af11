package dev.ordeal.workloads;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What a generator knows about crashes from the events of the nemesis. Times are in nanoseconds.
 *
 * @param active the crashes that have begun, and whose heal has not completed
 * @param others how many events each other active fault has had
 * @param invoked the id of the latest invocation, which its completion may lack
 * @param crashed when a crash last began or completed, or -1
 * @param changed when a crash or its heal last began or completed, or -1
 */
record Outages(
    Set<InjectionId> active,
    Map<InjectionId, Integer> others,
    InjectionId invoked,
    long crashed,
    long changed) {
  static final Outages NONE = new Outages(Set.of(), Map.of(), InjectionId.NONE, -1, -1);

  /** Returns the state after an event of the nemesis that is no mark. */
  Outages after(Op event) {
    boolean completes = event.type().completes();
    InjectionId id = completes && EventCodec.id(event).isEmpty() ? invoked : EventCodec.id(event);
    boolean isCrash = FaultTraits.isCrash(event);
    boolean healsAll = EventCodec.mayHold(event.f(), HealAll.class);
    var now = new HashSet<>(active);
    if (isCrash && EventCodec.failure(event).isEmpty()) {
      now.add(id);
    } else if (completes) {
      now.removeAll(healsAll ? active : Set.of(id));
    }
    boolean isChange = isCrash || active.contains(id) || (healsAll && !active.isEmpty());
    Map<InjectionId, Integer> rest = healsAll ? new HashMap<>() : new HashMap<>(others);
    // A fault has four events: its injection and its heal each begin and complete.
    if (!healsAll
        && (isChange
            || EventCodec.failure(event).isPresent()
            || rest.merge(id, 1, Integer::sum) == 4)) {
      rest.remove(id);
    }
    return new Outages(
        now,
        rest,
        completes ? invoked : id,
        isCrash ? event.time() : crashed,
        isChange ? event.time() : changed);
  }
}
