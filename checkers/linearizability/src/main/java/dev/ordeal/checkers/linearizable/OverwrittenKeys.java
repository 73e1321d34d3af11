package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.internal.endings.Excerpts;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a run in which no operation saw what a crash had left of any key, because each was
 * overwritten first. That may be chance, and is then only listed as not tested. It is a finding if
 * the load only overwrites, or if the operations that came in time failed only there.
 */
final class OverwrittenKeys<S> {
  private final History history;
  private final Model<S> model;

  /** For each key, a state that an operation has left, and that is not the initial one. */
  private final Map<Object, S> written = new HashMap<>();

  /** The written keys that no operation has overwritten since the last crash. */
  private final Set<Object> exposed = new HashSet<>();

  /** For each key, the position of its first success since the last crash. */
  private final Map<Object, Integer> served = new HashMap<>();

  /** The first failure of each function on an exposed key, while other keys were served. */
  private final Map<String, Op> hiding = new LinkedHashMap<>();

  private final Set<String> failingAnyway = new HashSet<>();
  private int crash = -1;
  private boolean isOverwritten;
  private boolean hasRead;
  private boolean hasReadBeforeCrash;

  private OverwrittenKeys(History history, Model<S> model) {
    this.history = history;
    this.model = model;
  }

  /**
   * Returns the finding or the note, if any.
   *
   * @param crashes the positions at which crashes took effect
   */
  static <S> Evidence in(History history, Model<S> model, Set<Integer> crashes) {
    var keys = new OverwrittenKeys<>(history, model);
    for (int at = 0; at < history.size() && !crashes.isEmpty(); at++) {
      if (crashes.contains(at)) {
        keys.crashAt(at);
      } else if (keys.observes(history.get(at))) {
        return Evidence.none();
      }
    }
    return keys.isOverwritten ? keys.evidence() : Evidence.none();
  }

  private void crashAt(int position) {
    crash = position;
    hasReadBeforeCrash = hasRead;
    exposed.addAll(written.keySet());
    served.clear();
  }

  /** Records an event, and returns whether it saw an exposed key. */
  private boolean observes(Op op) {
    int partner = op.isNemesis() || !model.knows(op.f()) ? -1 : history.partner(op.index());
    if (partner < 0) {
      return false;
    }
    Op call = history.get(Math.min(op.index(), partner));
    Op end = history.get(Math.max(op.index(), partner));
    boolean isOk = end.type() == Op.Type.OK;
    var seen = new Call(op.process(), op.f(), call.value(), isOk, isOk ? end.value() : null);
    Object key = model.key(seen).orElse(null);
    if (key == null || call.index() < crash) {
      return false;
    } else if (op.type() == Op.Type.INVOKE) {
      isOverwritten |= isOk && overwrites(key, seen) && exposed.remove(key);
    } else if (isOk) {
      hasRead |= written.containsKey(key) && !overwrites(key, seen);
      served.putIfAbsent(key, op.index());
      after(model.initial(), seen)
          .filter(state -> !state.equals(model.initial()))
          .ifPresent(state -> written.putIfAbsent(key, state));
      return exposed.contains(key);
    } else if (history.cause(op.index()) instanceof FailureCause cause && cause.isResponse()) {
      if (exposed.contains(key) && !served.isEmpty()) {
        hiding.putIfAbsent(op.f(), op);
      } else if (served.getOrDefault(key, Integer.MAX_VALUE) < call.index()) {
        failingAnyway.add(op.f());
      }
    }
    return false;
  }

  private boolean overwrites(Object key, Call call) {
    Optional<S> fresh = after(model.initial(), call);
    return fresh.isPresent()
        && written.containsKey(key)
        && fresh.equals(after(written.get(key), call));
  }

  private Optional<S> after(S state, Call call) {
    try {
      return model.step(state, call) instanceof To<S> to
          ? Optional.ofNullable(to.state())
          : Optional.empty();
    } catch (RuntimeException notInThisState) {
      return Optional.empty();
    }
  }

  private Evidence evidence() {
    String text = "After each crash, every key was overwritten before an operation saw it";
    hiding.keySet().removeAll(failingAnyway);
    if (!hiding.isEmpty()) {
      Op first = hiding.values().iterator().next();
      return finding(
          ("%s. Until then, %s failed, as at %s (%s): report a missing key as a result, with"
                  + " op.ok and null.")
              .formatted(
                  text, first.f(), Notation.moment(first.time()), Excerpts.brief(first.error())));
    }
    return hasReadBeforeCrash
        ? Evidence.noting(Evidence.NoteKind.UNTESTED, List.of(text + ": read more often."))
        : finding(text + ": add reads to the generator.");
  }

  private static Evidence finding(String text) {
    return Evidence.missing(Gap.Cause.FINAL_STATE_UNKNOWN, "keys", text);
  }
}
