package dev.ordeal.checkers;

import java.util.function.BiFunction;

/** A model that has only a name, an initial state and a step function. */
record PlainModel<S>(String name, S initial, BiFunction<S, Model.Call, Model.Step<S>> rule)
    implements Model<S> {

  @Override
  public Step<S> step(S state, Call call) {
    return rule.apply(state, call);
  }
}
