package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns linearizations that ignore the order of a process's operations within one timestamp into
 * ones that respect it. With a coarse clock, most operations begin in the tick in which the
 * previous one of their process ended. That couples all keys, and a search of them together is
 * hopeless.
 *
 * <p>This class merges the orders of the keys. It gets stuck at a cycle, in which the next
 * operation of each key waits for its process's previous one, which is further back in another key.
 * It then reverses one of these pairs by {@linkplain Reordering reordering} the operations around
 * it, and resumes the merge from the first one that has moved. This is a local search: it is
 * deterministic, but a failure proves nothing.
 */
public final class TieRepair<S> {
  /** How many operations on both sides of a pair may move, in successive attempts. */
  private static final int[] MARGINS = {0, 2, 6, 14, 28};

  /** The number of reversals without progress after which the search gives up. */
  private static final int MOST_REVERSALS = 2_000;

  /** What an attempt may do, in the order in which they are made. */
  private enum Effort {
    KEEPING_REVERSALS(5_000),
    UNDOING_REVERSALS(5_000),
    /** Also uses indeterminate operations that have had no effect so far. */
    THOROUGH(200_000);

    final int visits;

    Effort(int visits) {
      this.visits = visits;
    }
  }

  private final Problem problem;
  private final Model<S> model;
  private final int[][] orders;
  private final int[] keyOf;
  private final int[] placeOf;

  /** For each key, how many of its operations are merged. */
  private final int[] merged;

  /** The merged operations in order, and for each operation the goal that it was merged for. */
  private final int[] trail;

  private final int[] goalOf;
  private int length;

  /** The state of its key after each merged operation. */
  private final List<@Nullable S> states;

  /** The pairs that were reversed, which later reorderings keep if they can. */
  private final Set<Long> reversed = new HashSet<>();

  private final SplittableRandom random = new SplittableRandom(0);

  /** The operation that must be merged next, unless it is already or took no effect. */
  private int goal;

  private TieRepair(Problem problem, Model<S> model, int[][] orders) {
    this.problem = problem;
    this.model = model;
    this.orders = orders;
    keyOf = new int[problem.size()];
    placeOf = new int[problem.size()];
    Arrays.fill(placeOf, -1);
    merged = new int[orders.length];
    trail = new int[problem.size()];
    goalOf = new int[problem.size()];
    states = new ArrayList<>(Collections.nCopies(problem.size(), null));
    for (int key = 0; key < orders.length; key++) {
      place(key, 0, orders[key].length);
    }
  }

  /**
   * Reorders the operations of each key in place, and returns whether the orders can now be merged.
   */
  public static <S> boolean repair(
      Problem problem, Model<S> model, int[][] orders, Deadline deadline) {
    return new TieRepair<>(problem, model, orders).mergeAll(deadline);
  }

  private boolean mergeAll(Deadline deadline) {
    int furthest = 0;
    int reversals = 0;
    var waiting = new ArrayList<Integer>();
    while (goal < problem.size()) {
      // An indeterminate operation may be placed long after it began, and nothing waits for it.
      if (problem.isOptional(goal) || isMerged(goal)) {
        goal++;
        continue;
      }
      List<Integer> cycle = advance(waiting);
      if (length > furthest) {
        furthest = length;
        reversals = 0;
      }
      if (!cycle.isEmpty()
          && (++reversals > MOST_REVERSALS || deadline.isOver() || !breakCycle(cycle))) {
        return false;
      }
    }
    return true;
  }

  private boolean isMerged(int operation) {
    return placeOf[operation] < merged[keyOf[operation]];
  }

  private int next(int key) {
    return orders[key][merged[key]];
  }

  /** Merges one operation that the goal waits for, or else returns the awaited ones of a cycle. */
  private List<Integer> advance(List<Integer> awaited) {
    awaited.clear();
    for (int key = keyOf[goal]; ; ) {
      int operation = next(key);
      int before = problem.touching(operation);
      if (before < 0 || isMerged(before)) {
        var step = (Model.To<S>) model.step(stateAt(key, merged[key]++), problem.call(operation));
        states.set(operation, step.state());
        goalOf[operation] = goal;
        trail[length++] = operation;
        return List.of();
      } else if (awaited.contains(before)) {
        return awaited.subList(awaited.indexOf(before), awaited.size());
      }
      awaited.add(before);
      key = keyOf[before];
    }
  }

  private S stateAt(int key, int place) {
    return place == 0
        ? model.initial()
        : Objects.requireNonNull(states.get(orders[key][place - 1]));
  }

  private boolean breakCycle(List<Integer> awaited) {
    Collections.rotate(awaited, random.nextInt(awaited.size()));
    for (Effort effort : Effort.values()) {
      for (int margin : MARGINS) {
        for (int operation : awaited) {
          if (operation != next(keyOf[operation]) && promote(operation, margin, effort)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Tries to move an operation before the next one of its key. */
  private boolean promote(int operation, int margin, Effort effort) {
    int key = keyOf[operation];
    int blocker = next(key);
    int from = Math.max(0, merged[key] - margin);
    int to = Math.min(orders[key].length, placeOf[operation] + 1 + margin);
    if (to - from > Reordering.MOST_OPERATIONS) {
      return false;
    }
    IntStream spare = effort == Effort.THOROUGH ? spare(orders[key][from]) : IntStream.empty();
    int[] part =
        IntStream.concat(Arrays.stream(orders[key], from, to), spare)
            .limit(Reordering.MOST_OPERATIONS)
            .toArray();
    long[] before = new long[part.length];
    for (int i = 0; i < to - from; i++) {
      for (int j = 0; j < i; j++) {
        if (problem.precedes(part[j], part[i])
            || (effort == Effort.KEEPING_REVERSALS && reversed.contains(pair(part[j], part[i])))) {
          before[i] |= 1L << j;
        }
      }
    }
    before[merged[key] - from] |= 1L << (placeOf[operation] - from);
    Call[] calls = Arrays.stream(part).mapToObj(problem::call).toArray(Call[]::new);
    var search = new Reordering<>(model, calls, before, effort.visits);
    int[] found = search.find(to - from, stateAt(key, from), to == orders[key].length);
    if (found.length > 0) {
      replace(key, from, to, Arrays.stream(found).map(i -> part[i]).toArray());
      reversed.add(pair(operation, blocker));
    }
    return found.length > 0;
  }

  /** Returns the unused indeterminate operations on the same key that began before another one. */
  private IntStream spare(int first) {
    var name = model.key(problem.call(first));
    var calls = new HashSet<Call>();
    return IntStream.range(0, first)
        .filter(
            one ->
                placeOf[one] < 0
                    && model.key(problem.call(one)).equals(name)
                    && calls.add(Numbering.asToldBy(model, problem.call(one))));
  }

  /** Replaces a range of an order, and takes back what was merged from its first change on. */
  private void replace(int key, int from, int to, int[] part) {
    int[] old = orders[key];
    int changed = from + Arrays.mismatch(old, from, to, part, 0, part.length);
    while (merged[key] > changed) {
      merged[keyOf[trail[--length]]]--;
      goal = goalOf[trail[length]];
    }
    Arrays.stream(old, from, to).forEach(operation -> placeOf[operation] = -1);
    int end = from + part.length;
    if (end != to) {
      orders[key] = Arrays.copyOf(old, old.length + end - to);
      System.arraycopy(old, to, orders[key], end, old.length - to);
    }
    System.arraycopy(part, 0, orders[key], from, part.length);
    place(key, from, end == to ? to : orders[key].length);
  }

  private void place(int key, int from, int to) {
    for (int place = from; place < to; place++) {
      keyOf[orders[key][place]] = key;
      placeOf[orders[key][place]] = place;
    }
  }

  private static long pair(int first, int second) {
    return first * 0x9E3779B97F4A7C15L + second;
  }
}
