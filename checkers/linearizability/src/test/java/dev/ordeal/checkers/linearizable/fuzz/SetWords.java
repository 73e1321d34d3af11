package dev.ordeal.checkers.linearizable.fuzz;

import dev.ordeal.history.Op;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Generates random add, remove and contains operations of a set. An update may or may not report
 * whether it changed the set.
 */
record SetWords() implements Vocabulary<Set<Object>> {

  @Override
  public Op invocation(Dice dice, int process, Set<Object> state) {
    String f = dice.of("add", "add", "remove", "contains");
    return Op.invoke(f, f.equals("add") ? dice.value() : dice.someValue());
  }

  @Override
  public @Nullable Object result(Dice dice, Set<Object> state, Op invocation) {
    boolean isHeld = state.contains(invocation.value());
    boolean result = isHeld != invocation.f().equals("add");
    return !invocation.f().equals("contains") && dice.below(4) == 0 ? null : result;
  }

  @Override
  public @Nullable Object anyResult(Dice dice, Op invocation) {
    return dice.of(true, false, true, false, null, invocation.value());
  }
}
