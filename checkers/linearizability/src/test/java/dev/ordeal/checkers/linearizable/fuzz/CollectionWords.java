package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Generates random insertions and removals for a collection that returns null when it is empty.
 *
 * @param model the model, which determines the value that can be removed
 * @param put the function that inserts its input
 * @param take the function that removes a value
 */
record CollectionWords<S>(Model<S> model, String put, String take) implements Vocabulary<S> {

  @Override
  public Op invocation(Dice dice, int process, S state) {
    return dice.chance(0.55) ? Op.invoke(put, dice.value()) : Op.invoke(take);
  }

  @Override
  public @Nullable Object result(Dice dice, S state, Op invocation) {
    if (invocation.f().equals(put)) {
      return dice.of(null, true, invocation.value());
    }
    for (Object value : dice.given()) {
      Object output = invocation.ok(value).value();
      if (model.step(state, new Call(0, take, null, true, output)) instanceof To<S>) {
        return output;
      }
    }
    return null;
  }

  @Override
  public @Nullable Object anyResult(Dice dice, Op invocation) {
    return dice.below(4) == 0 ? null : dice.someValue();
  }
}
