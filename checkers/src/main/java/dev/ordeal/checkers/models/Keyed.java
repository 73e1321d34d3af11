package dev.ordeal.checkers.models;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Model.To;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Helpers for models whose state is a map from keys to values. Such a map has no entry for a key
 * that holds its initial value.
 */
final class Keyed {
  private Keyed() {}

  /** Applies a call to the state of one key, which {@code model} specifies. */
  static <S> Step<Map<Object, S>> step(
      Model<S> model, Map<Object, S> state, Object key, Call call) {
    Step<S> step = model.step(state.getOrDefault(key, model.initial()), call);
    if (step instanceof Illegal<S> illegal) {
      return new Illegal<>(illegal.name(), illegal.because());
    }
    S next = ((To<S>) step).state();
    if (Objects.equals(next, model.initial())) {
      return Step.to(with(state, key, null));
    }
    Objects.requireNonNull(next, "the state of a key must not be null; use Optional.empty()");
    return Step.to(with(state, key, next));
  }

  /**
   * Returns a copy of the state in which the key has the given value; null means the initial value.
   */
  static <V> Map<Object, V> with(Map<Object, V> state, Object key, @Nullable V held) {
    if (state.isEmpty() || state.size() == 1 && state.containsKey(key)) {
      // Most states have a single key, because a history is checked one key at a time.
      return held == null ? Map.of() : Map.of(key, held);
    }
    return HashTrieMap.of(state).with(key, held);
  }
}
