package dev.ordeal.harness.internal.run.start;

import dev.ordeal.harness.internal.run.start.Baseline.Step;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the durable changes of a first start after which a node is crashed. */
final class CrashChoice {
  /** Each of these crashes costs a start of the whole stack. */
  private static final int MOST_STARTS = 8;

  private CrashChoice() {}

  /**
   * Returns the positions that get a start of their own: the middle one, the last but one, after
   * which a script runs again from its beginning, and the first of each other call stack.
   */
  static List<Integer> distinct(List<Step> steps) {
    var byStack = new LinkedHashMap<List<String>, Integer>();
    var fixed = List.of(steps.size() / 2, steps.size() - 1);
    Stream.concat(fixed.stream(), IntStream.range(1, steps.size()).boxed())
        .forEach(at -> byStack.putIfAbsent(steps.get(at - 1).stack(), at));
    return Stream.of(fixed, spaced(List.copyOf(byStack.values())))
        .flatMap(List::stream)
        .distinct()
        .limit(MOST_STARTS)
        .toList();
  }

  private static List<Integer> spaced(List<Integer> some) {
    return IntStream.range(0, MOST_STARTS)
        .mapToObj(i -> some.get(i * some.size() / MOST_STARTS))
        .toList();
  }

  /**
   * Returns as many positions, counted from 1, as the budget allows, and at least one. They are
   * evenly spaced, because a vulnerable state, such as a held lock, usually spans adjacent changes.
   * The last change is left out, since it completes the work.
   *
   * @param steps at least two changes
   */
  static List<Integer> within(Duration budget, List<Step> steps, long seed) {
    int candidates = steps.size() - 1;
    // A crash wastes the time that the node needs to get back to its change.
    double cost = steps.stream().mapToLong(step -> step.reached().toNanos()).average().orElse(0);
    int count = (int) Math.max(1, Math.min(candidates, budget.toNanos() / Math.max(1, cost)));
    double offset = new SplittableRandom(seed).nextDouble(0.25, 0.75);
    return IntStream.range(0, count)
        .mapToObj(crash -> 1 + (int) ((crash + offset) * candidates / count))
        .toList();
  }
}
