package dev.ordeal.checkers.linearizable.internal.problem;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Step;
import java.util.stream.IntStream;

/**
 * A small part of the input of a linearizability check: at most {@value #MOST} operations,
 * renumbered from 0. Sets of operations and the real-time precedence relation are stored as bit
 * masks.
 */
public final class SmallProblem<S> {
  public static final int MOST = 63;

  private final Problem problem;
  private final Model<S> model;
  private final int[] operations;
  private final Call[] calls;
  private final boolean[] pure;
  private final long[] before;
  private final long[] after;
  private final long required;

  public SmallProblem(Problem problem, Model<S> model, int... operations) {
    if (operations.length > MOST) {
      throw new IllegalArgumentException(
          "operations must have at most " + MOST + " elements, but had " + operations.length);
    }
    this.problem = problem;
    this.model = model;
    this.operations = operations;
    calls = new Call[operations.length];
    pure = new boolean[calls.length];
    before = new long[calls.length];
    after = new long[calls.length];
    long seen = 0;
    for (int i = 0; i < calls.length; i++) {
      calls[i] = problem.call(operations[i]);
      pure[i] = model.isPure(calls[i]);
      seen |= problem.isOptional(operations[i]) ? 0 : 1L << i;
      for (int j = 0; j < calls.length; j++) {
        if (problem.precedes(operations[j], operations[i])) {
          before[i] |= 1L << j;
          after[j] |= 1L << i;
        }
      }
    }
    required = seen;
  }

  public int size() {
    return operations.length;
  }

  /** Maps a local number to the operation of the full problem. */
  public int operation(int number) {
    return operations[number];
  }

  /** Maps a mask of local numbers to the operations of the full problem. */
  public int[] operations(long set) {
    int[] some = new int[Long.bitCount(set)];
    long left = set;
    for (int i = 0; i < some.length; i++, left &= left - 1) {
      some[i] = operations[Long.numberOfTrailingZeros(left)];
    }
    return some;
  }

  /** Returns the mask of those given operations that belong to this subproblem. */
  public long set(int... some) {
    long set = 0;
    for (int i = 0; i < operations.length; i++) {
      int operation = operations[i];
      set |= IntStream.of(some).anyMatch(one -> one == operation) ? 1L << i : 0;
    }
    return set;
  }

  /** Returns the mask of all operations. */
  public long all() {
    return (1L << operations.length) - 1;
  }

  /** Returns the mask of the completed operations, which every linearization must contain. */
  public long required() {
    return required;
  }

  /** Returns the mask of the operations that precede the given one. */
  public long before(int number) {
    return before[number];
  }

  /** Returns the mask of the operations that the given one precedes. */
  public long after(int number) {
    return after[number];
  }

  /**
   * Returns the mask of the operations that precedence allows to come next after {@code placed}.
   */
  public long next(long placed) {
    long next = 0;
    for (int i = 0; i < before.length; i++) {
      next |= (placed >>> i & 1) == 0 && (before[i] & ~placed) == 0 ? 1L << i : 0;
    }
    return next;
  }

  /** Returns whether the model declares that an operation is legal in every state. */
  public boolean isBlind(int number) {
    return model.isBlind(calls[number]);
  }

  /** Returns whether the model declares that an operation never changes the state. */
  public boolean isPure(int number) {
    return pure[number];
  }

  public boolean isRequired(int number) {
    return (required >>> number & 1) != 0;
  }

  public S initial() {
    return model.initial();
  }

  public Step<S> step(S state, int number) {
    return model.step(state, calls[number]);
  }

  public Call call(int number) {
    return calls[number];
  }

  public Problem problem() {
    return problem;
  }

  /**
   * Returns the rank at which an operation ends, or {@link Intervals#NEVER} if it is indeterminate.
   */
  public int end(int number) {
    return problem.intervals().end()[operations[number]];
  }
}
