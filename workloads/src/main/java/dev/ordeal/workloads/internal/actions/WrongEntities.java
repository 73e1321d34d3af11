package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.EffectRules.Violation;
import dev.ordeal.checkers.actions.internal.Entities;
import dev.ordeal.checkers.actions.internal.Entity;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The entities whose effects disagree with their actions. Between two polls, the rules are applied
 * only to the entities whose actions or counts have changed. This class is immutable.
 */
final class WrongEntities {
  /** The state before the first poll. */
  static final WrongEntities UNKNOWN = new WrongEntities(null, Map.of(), Map.of());

  /** An entity with at least one violation. */
  record Wrong(Entity entity, List<Violation> violations) {}

  private final @Nullable Entities entities;
  private final Map<Declaration, Map<Object, Integer>> states;
  private final Map<Object, Wrong> byId;

  private WrongEntities(
      @Nullable Entities entities,
      Map<Declaration, Map<Object, Integer>> states,
      Map<Object, Wrong> byId) {
    this.entities = entities;
    this.states = states;
    this.byId = byId;
  }

  Collection<Wrong> all() {
    return byId.values();
  }

  /**
   * Returns the wrong entities of a later moment.
   *
   * @param later how often each effect has each id; the effects must stay the same
   * @param rules must depend only on the entity and its counts
   */
  WrongEntities after(
      Entities known,
      Map<Declaration, Map<Object, Integer>> later,
      Function<Entity, List<Violation>> rules) {
    var changed = new HashSet<Object>();
    if (!known.equals(entities)) {
      for (Entity one : known.all()) {
        if (entities == null || entities.entity(one.id()).filter(one::equals).isEmpty()) {
          changed.add(one.id());
        }
      }
    }
    later.forEach((effect, now) -> addChanged(states.getOrDefault(effect, Map.of()), now, changed));
    var wrong = new HashMap<>(byId);
    for (Object id : changed) {
      wrong.remove(id);
      known
          .entity(id)
          .or(() -> isObserved(id, later) ? known.anonymous(id) : Optional.empty())
          .map(entity -> new Wrong(entity, rules.apply(entity)))
          .filter(one -> !one.violations.isEmpty())
          .ifPresent(one -> wrong.put(id, one));
    }
    return new WrongEntities(known, later, wrong);
  }

  private static boolean isObserved(Object id, Map<Declaration, Map<Object, Integer>> states) {
    return states.values().stream().anyMatch(counts -> counts.containsKey(id));
  }

  private static void addChanged(
      Map<Object, Integer> before, Map<Object, Integer> now, Set<Object> changed) {
    if (before.equals(now)) {
      return;
    }
    int kept = 0;
    for (var count : now.entrySet()) {
      Integer earlier = before.get(count.getKey());
      kept += earlier == null ? 0 : 1;
      if (!count.getValue().equals(earlier)) {
        changed.add(count.getKey());
      }
    }
    if (kept < before.size()) {
      before.keySet().stream().filter(id -> !now.containsKey(id)).forEach(changed::add);
    }
  }
}
