package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One run of the {@link MinConflicts} search, by the breakout method of constraint satisfaction.
 *
 * <p>The search picks one of the first conflicts of a {@link Schedule}, and tries random {@link
 * Moves} near it. It keeps those that do not raise the total cost. A conflict that remains becomes
 * more expensive, which leads out of local minima.
 *
 * <p>Operations join the schedule only when the search approaches them. In a model such as a queue,
 * one conflict changes all later states, and each move would otherwise replay the whole history.
 */
final class Breakout {
  /** The number of moves that are tried before a conflict becomes more expensive. */
  private static final int ATTEMPTS = 16;

  /** The number of first conflicts among which the search chooses. */
  private static final int CHOICES = 8;

  /** The search gives up after this many steps per operation without progress. */
  private static final long STALLED_STEPS = 2_000;

  /** A conflict is local, so more operations than this do not justify a longer stall. */
  private static final int STALLED_OPERATIONS = 5_000;

  private final Problem problem;
  private final Windows windows;
  private final int[] keyOf;
  private final SharedWork work;
  private final Automaton<?> automaton;
  private final Schedule schedule;
  private final Moves moves;
  private final SplittableRandom random = new SplittableRandom(0);

  /** The indeterminate operations of each key. */
  private final int[][] spares;

  Breakout(
      Problem problem, Model<?> model, Windows windows, int[] keyOf, int keys, SharedWork work) {
    this.problem = problem;
    this.windows = windows;
    this.keyOf = keyOf;
    this.work = work;
    automaton = new Automaton<>(problem, model, work);
    schedule = new Schedule(problem, automaton, keys, work);
    var pure = new BitSet();
    for (int kind = 0; kind < automaton.kinds(); kind++) {
      pure.set(kind, model.isPure(automaton.call(kind)));
    }
    moves = new Moves(problem, windows, schedule, one -> pure.get(automaton.kind(one)), random);
    spares = new int[keys][0];
    IntStream.range(0, keyOf.length)
        .filter(problem::isOptional)
        .boxed()
        .collect(Collectors.groupingBy(one -> keyOf[one]))
        .forEach((key, all) -> spares[key] = all.stream().mapToInt(Integer::intValue).toArray());
  }

  /** Searches from the given points, and returns the order of each key if no conflict remains. */
  Optional<int[][]> solve(long[] points, long stalledSteps) {
    int[] queue = inOrder(points);
    long[] horizons = horizons(queue, points);
    long mostBytes = automaton.bytes() + Budget.memory(work.deadline());
    long stall = STALLED_STEPS * Math.min(problem.size(), STALLED_OPERATIONS);
    long leftAtProgress = work.left();
    int added = 0;
    int furthest = 0;
    while (!work.isSpent()
        && leftAtProgress - work.left() <= Math.min(stall, stalledSteps)
        && automaton.bytes() <= mostBytes) {
      int first = schedule.conflictFrom(0);
      long horizon = horizons[added];
      if (first < 0 && added == queue.length) {
        return Optional.of(
            IntStream.range(0, spares.length).mapToObj(schedule::order).toArray(int[][]::new));
      } else if (first < 0 || horizon <= reach(first) + Windows.EPOCH) {
        if (!add(queue[added], points[queue[added]])) {
          break;
        }
        added++;
        leftAtProgress = work.left();
      } else {
        leftAtProgress = first > furthest ? work.left() : leftAtProgress;
        furthest = Math.max(furthest, first);
        improve(choose(first, horizon));
      }
    }
    return Optional.empty();
  }

  private static int[] inOrder(long[] points) {
    return IntStream.range(0, points.length)
        .filter(one -> points[one] != Schedule.UNUSED)
        .boxed()
        .sorted(Comparator.comparingLong(one -> points[one]))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /** Returns for each suffix of the queue the earliest point at which it may be needed. */
  private long[] horizons(int[] queue, long[] points) {
    long[] horizons = new long[queue.length + 1];
    horizons[queue.length] = Long.MAX_VALUE;
    for (int i = queue.length - 1; i >= 0; i--) {
      int one = queue[i];
      long earliest = problem.isOptional(one) ? points[one] : windows.earliest(one);
      horizons[i] = Math.min(horizons[i + 1], earliest);
    }
    return horizons;
  }

  private boolean add(int one, long point) {
    // A move may have used an indeterminate operation ahead of its turn.
    boolean isAdded = schedule.isUsed(one) || moves.add(one, point, schedule.last(keyOf[one]));
    schedule.commit();
    return isAdded;
  }

  /** Returns the point up to which other operations can help to resolve a conflict. */
  private long reach(int conflict) {
    return problem.isOptional(conflict) ? schedule.point(conflict) : windows.latest(conflict);
  }

  private int choose(int first, long horizon) {
    int conflict = first;
    for (int left = random.nextInt(CHOICES); left > 0; left--) {
      conflict = Math.max(conflict, schedule.conflictFrom(conflict + 1));
    }
    return reach(conflict) < horizon ? conflict : first;
  }

  private void improve(int conflict) {
    for (int i = 0; i < ATTEMPTS && schedule.isConflict(conflict); i++) {
      work.spend(1);
      if (moves.attempt(conflict, spares[keyOf[conflict]]) && schedule.change() <= 0) {
        schedule.commit();
      } else {
        schedule.undo();
      }
    }
    if (schedule.isConflict(conflict)) {
      schedule.penalize(conflict);
    }
  }
}
