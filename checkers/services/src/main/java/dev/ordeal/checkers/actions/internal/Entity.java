package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The subject of one run through a flow, such as a booking.
 *
 * @param id the id of its first action, or an {@link Entities.Unmatched} id if that is not known
 * @param flow the name of its first action
 * @param actions its actions by name
 * @param generated the ids that the server gave it; more than one is a duplicate
 */
public record Entity(Object id, String flow, Map<String, Action> actions, List<Object> generated) {
  /** Returns the action that created it, if that is known. */
  public Optional<Action> first() {
    return Optional.ofNullable(actions.get(flow));
  }

  /** Returns the outcome of one of its actions, or empty if no client requested that. */
  public Optional<Op.Type> outcome(String kind) {
    return actions.isEmpty() && kind.equals(flow)
        ? Optional.of(Op.Type.INFO)
        : Optional.ofNullable(actions.get(kind)).map(Action::outcome);
  }

  /** Returns when its last action ended, or 0 if none is known. */
  public long ended() {
    return actions.values().stream().mapToLong(one -> one.last().time()).max().orElse(0);
  }
}
