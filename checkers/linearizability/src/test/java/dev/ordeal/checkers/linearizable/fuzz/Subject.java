package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.checkers.Model;

/**
 * A model to fuzz, together with the generator of its operations.
 *
 * @param <S> the state of the model
 */
public record Subject<S>(Model<S> model, Vocabulary<S> vocabulary) {

  /** The name of the model. */
  public String name() {
    return model.name();
  }

  @Override
  public String toString() {
    return name();
  }
}
