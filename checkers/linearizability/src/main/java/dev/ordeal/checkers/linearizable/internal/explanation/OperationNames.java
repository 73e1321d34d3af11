package dev.ordeal.checkers.linearizable.internal.explanation;

import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.linearizable.internal.problem.SmallProblem;
import dev.ordeal.history.internal.Notation;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Provides the names by which the explanation of a linearizability violation refers to the
 * operations of the witness. It also tracks which operations the text has already mentioned.
 */
final class OperationNames {
  private static final int VALUE_WIDTH = 30;

  private final SmallProblem<?> few;
  private final String[] names;
  private final LongFunction<String> clock;
  private final BitSet mentioned = new BitSet();

  OperationNames(SmallProblem<?> few) {
    this.few = few;
    this.names = new String[few.size()];
    this.clock =
        Notation.apart(few.problem().times(IntStream.range(0, few.size()).map(few::operation)));
    Map<String, Integer> counts = new HashMap<>();
    for (int i = 0; i < names.length; i++) {
      names[i] = text(few.call(i), few.isBlind(i));
      counts.merge(names[i], 1, Integer::sum);
    }
    for (int i = 0; i < names.length; i++) {
      if (counts.getOrDefault(names[i], 0) > 1) {
        names[i] += few.isRequired(i) ? " at " + ended(i) : " invoked at " + began(i);
      }
    }
  }

  private static String text(Call call, boolean isBlind) {
    Object value = call.seen() && !isBlind && call.output() != null ? call.output() : call.input();
    String shown = Notation.value(value);
    String cut = shown.length() > VALUE_WIDTH ? shown.substring(0, VALUE_WIDTH) + "..." : shown;
    return ("p" + call.process() + "'s " + call.f() + " " + cut).strip();
  }

  /** Returns a name such as {@code p3's read 1}, with a timestamp if the name is ambiguous. */
  String name(int number) {
    mentioned.set(number);
    return names[number];
  }

  /** Returns the invocation time, such as {@code 4.012s}. */
  String began(int number) {
    return seconds(few.problem().invocation(few.operation(number)));
  }

  /** Returns the completion time. The operation must not be indeterminate. */
  String ended(int number) {
    return seconds(few.problem().completion(few.operation(number)));
  }

  private String seconds(int index) {
    return clock.apply(few.problem().history().time(index));
  }

  /** Returns the operations that have not been mentioned yet. */
  int[] unmentioned() {
    return IntStream.range(0, names.length).filter(i -> !mentioned.get(i)).toArray();
  }
}
