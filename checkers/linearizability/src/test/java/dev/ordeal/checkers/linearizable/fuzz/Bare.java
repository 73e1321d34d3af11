package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.checkers.Model;

/**
 * Wraps a model and hides its optional structure and search hints, so that the checker must use the
 * plain search.
 */
record Bare<S>(Model<S> model) implements Model<S> {
  @Override
  public S initial() {
    return model.initial();
  }

  @Override
  public Step<S> step(S state, Call call) {
    return model.step(state, call);
  }

  @Override
  public String name() {
    return model.name();
  }

  @Override
  public boolean knows(String f) {
    return model.knows(f);
  }
}
