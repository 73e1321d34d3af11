package dev.ordeal.checkers.linearizable.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The source of randomness and of values for one history. Depending on the seed, the values are all
 * distinct or come from a small set, and are plain numbers or unusual data.
 */
public final class Dice {
  private static final List<Object> ODD =
      List.of("", List.of(), true, false, Map.of(), 1.5, List.of(1, 2), Map.of("a", 1), "nil");

  private final Random random;
  private final boolean isDistinct;
  private final boolean isOdd;
  private final int few;
  private final int mask;
  private int given;

  /** Creates a source whose choices are determined by the seed. */
  public Dice(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    isDistinct = random.nextBoolean();
    isOdd = random.nextInt(6) == 0;
    few = 1 + random.nextInt(4);
    mask = random.nextInt(3) * (1 + random.nextInt(7));
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  double fraction() {
    return random.nextDouble();
  }

  @SafeVarargs
  final <T> T of(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Returns a value to write or insert. */
  @Nullable Object value() {
    return isDistinct ? value(given++) : value(random.nextInt(few));
  }

  /** Returns all values that may have been written so far, in no meaningful order. */
  List<Object> given() {
    var values = new ArrayList<Object>();
    for (int i = 0; i < (isDistinct ? given : few); i++) {
      values.add(value(i));
    }
    return values;
  }

  /** Returns a value that may have been written, or the next unused one. */
  @Nullable Object someValue() {
    return value(random.nextInt(1 + (isDistinct ? given : few)));
  }

  /** Returns the value with an index. A mask scrambles the values so that they need not ascend. */
  private @Nullable Object value(int index) {
    int number = index ^ mask;
    if (!isOdd || number > ODD.size()) {
      return number;
    }
    return number == 0 ? null : ODD.get(number - 1);
  }
}
