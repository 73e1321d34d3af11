package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.custom.ModifiedState;
import dev.ordeal.checkers.internal.custom.StateSnapshot;
import java.util.function.BiFunction;

/**
 * A model that has only a name, an initial state and a step function.
 *
 * @param snapshot the initial state as it was given, which all keys and all checks share
 */
record PlainModel<S>(
    String name, S initial, String snapshot, BiFunction<S, Model.Call, Model.Step<S>> rule)
    implements Model<S> {
  PlainModel(String name, S initial, BiFunction<S, Call, Step<S>> rule) {
    this(name, initial, StateSnapshot.of(initial), rule);
  }

  @Override
  public Step<S> step(S state, Call call) {
    if (state == initial && !StateSnapshot.of(state).equals(snapshot)) {
      throw ModifiedState.of(name);
    }
    return rule.apply(state, call);
  }
}
