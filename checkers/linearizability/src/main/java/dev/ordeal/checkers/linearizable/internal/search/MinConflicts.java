package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.problem.Keys;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A local search for a linearization of all keys together. With a coarse clock, most operations
 * begin in the tick in which the previous one of their process ended. That couples the keys, and an
 * exhaustive search is hopeless.
 *
 * <p>The search gives each operation a linearization point that respects real time and the order of
 * its process. It then moves these points until the model accepts every operation; see {@link
 * Breakout}. It is deterministic, and a failure proves nothing.
 *
 * @param budgetSteps the number of steps after which the search gives up
 * @param deadline the time at which the search gives up at the latest
 * @param stalledSteps the number of steps without progress after which it gives up at the latest
 */
public record MinConflicts(long budgetSteps, Deadline deadline, long stalledSteps) {
  /** The name of the algorithm, as verdicts show it. */
  public static final String NAME = "min-conflicts";

  /** Creates a search that may stall for as long as the size of the problem justifies. */
  public MinConflicts(long budgetSteps, Deadline deadline) {
    this(budgetSteps, deadline, budgetSteps);
  }

  /**
   * Returns a linearization for each of the {@link Keys}, or for the whole problem if it has none.
   * They can be merged into one order that respects the order of each process. If the hints already
   * can, they are returned with 0 steps.
   *
   * @param hints for each key, a linearization that may ignore ties; ignored if any is missing
   */
  public Optional<List<Ordered>> find(Problem problem, Model<?> model, int[][] hints) {
    return find(problem, model, Keys.of(problem, model), hints);
  }

  /** Returns a linearization for each key of a problem whose keys are already known. */
  public Optional<List<Ordered>> find(
      Problem problem, Model<?> model, Optional<Keys> keys, int[][] hints) {
    return Budget.search(
        Budget.UNLIMITED,
        () -> search(problem, model, keyOf(problem, keys), hints),
        limit -> Optional.empty());
  }

  private Optional<List<Ordered>> search(
      Problem problem, Model<?> model, int[] keyOf, int[][] hints) {
    int keys = Arrays.stream(keyOf).max().orElse(0) + 1;
    var work = new SharedWork(budgetSteps, deadline);
    var windows = new Windows(problem);
    var start = new StartingPoints(problem, windows);
    Function<long[], Optional<List<Ordered>>> from =
        points ->
            work.isSpent()
                ? Optional.empty()
                : new Breakout(problem, model, windows, keyOf, keys, work)
                    .solve(points, stalledSteps)
                    .map(
                        orders -> ordered(orders, Math.max(1, (budgetSteps - work.left()) / keys)));
    if (hints.length < keys) {
      return from.apply(start.spread());
    }
    long[] merged = start.merged(hints, keyOf, deadline);
    if (deadline.isOver()) {
      return Optional.empty();
    } else if (Arrays.stream(hints).allMatch(order -> ascends(order, merged))) {
      return Optional.of(ordered(hints, 0));
    }
    return from.apply(merged).or(() -> from.apply(start.spread()));
  }

  private static int[] keyOf(Problem problem, Optional<Keys> keys) {
    int[] keyOf = new int[problem.size()];
    for (int key = 0; keys.isPresent() && key < keys.get().names().size(); key++) {
      for (int one : keys.get().members(key)) {
        keyOf[one] = key;
      }
    }
    return keyOf;
  }

  /** Returns whether all operations of an order have a point, and these are in the same order. */
  private static boolean ascends(int[] order, long[] points) {
    return IntStream.range(0, order.length)
        .allMatch(i -> points[order[i]] > (i == 0 ? Schedule.UNUSED : points[order[i - 1]]));
  }

  private static List<Ordered> ordered(int[][] orders, long steps) {
    return Arrays.stream(orders).map(order -> new Ordered(order, steps)).toList();
  }
}
