package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.linearizable.RandomOperations.Vocabulary;
import dev.ordeal.history.Op;
import java.util.Random;
import java.util.function.BiPredicate;

/**
 * Generates lock operations for random histories. A process usually releases the lock if it holds
 * it and acquires it otherwise, but one time in six it does the opposite.
 */
record Turns<S>(BiPredicate<S, Integer> holds) implements Vocabulary<S> {
  @Override
  public Op invocation(Random random, int process, S state) {
    boolean release = holds.test(state, process) != (random.nextInt(6) == 0);
    return Op.invoke(release ? "release" : "acquire");
  }

  @Override
  public Object result(S state, Op op) {
    return null;
  }

  @Override
  public Object anyResult(Random random, Op op) {
    return null;
  }
}
