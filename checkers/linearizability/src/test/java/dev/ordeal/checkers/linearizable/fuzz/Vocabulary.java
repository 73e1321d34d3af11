package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Generates random invocations and results for the operations of one model.
 *
 * @param <S> the state of the model
 */
public interface Vocabulary<S> {

  /** Returns a random invocation for a process; the state is only a hint. */
  Op invocation(Dice dice, int process, S state);

  /** Returns the likely result of an invocation in the given state; the call need not be legal. */
  @Nullable Object result(Dice dice, S state, Op invocation);

  /** Returns an arbitrary result that is not derived from the state. */
  @Nullable Object anyResult(Dice dice, Op invocation);
}
