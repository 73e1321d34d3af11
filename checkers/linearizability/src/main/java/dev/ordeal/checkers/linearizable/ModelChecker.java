package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.internal.custom.CustomCode;
import dev.ordeal.checkers.linearizable.internal.search.ContinuedClients;
import dev.ordeal.checkers.models.Independent;

/** A checker whose verdicts need an audit if the user has written its model. */
abstract class ModelChecker<S> implements CustomCode {
  final Model<S> model;

  ModelChecker(Model<S> model) {
    this.model = model;
  }

  /**
   * Returns whether the model is not one of Ordeal's.
   *
   * @hidden
   */
  @Override
  public boolean hasCustomCode() {
    return isCustom(model);
  }

  static boolean isCustom(Model<?> model) {
    if (model instanceof ContinuedClients<?> continued) {
      return isCustom(continued.model());
    }
    return model instanceof Independent<?> each
        ? isCustom(each.model())
        : !model.getClass().getPackageName().equals(Independent.class.getPackageName());
  }
}
