package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A linearization point for each operation, and the <i>conflicts</i> that follow from these points:
 * the operations that the model rejects when each key is replayed in their order.
 *
 * <p>Each key's operations form a doubly linked list between two sentinels. Moving an operation
 * replays only as far as the states differ. Moves are logged, so that they can be undone. Once the
 * work budget is spent, replays stop and the conflicts are unreliable.
 *
 * <p>The replay continues after a conflict with the state that the operation produced when it was
 * last legal. A misplaced compare-and-set is therefore one conflict, and the reads of its value are
 * none. Without conflicts, every state is the result of a legal step.
 */
final class Schedule {
  /** The point of an indeterminate operation that takes no effect. */
  static final long UNUSED = -1;

  /** The cost of using an operation. It saves indeterminate ones for where nothing else works. */
  private static final int FEE = 2;

  private static final int UNKNOWN = -1;

  private final Problem problem;
  private final Automaton<?> automaton;
  private final SharedWork work;
  private final int size;
  private final long[] points;
  private final int[] previous;
  private final int[] next;

  /** The state of its key before each operation, when that was last replayed. */
  private final int[] inputs;

  /** The state of its key after each operation. */
  private final int[] states;

  /** The state to which each operation last changed its key, or {@link #UNKNOWN}. */
  private final int[] effects;

  private final Conflicts conflicts;

  /** How much more than 1 a conflict of each operation costs. */
  private final int[] penalties;

  /** The change of the total cost since the last commit. */
  private long change;

  /** For each move since the last commit: the operation, its old point and its old predecessor. */
  private long[] log = new long[48];

  private int logged;

  /** Creates a schedule in which all operations are unused. */
  Schedule(Problem problem, Automaton<?> automaton, int keys, SharedWork work) {
    this.problem = problem;
    this.automaton = automaton;
    size = problem.size();
    this.work = work;
    points = new long[size + 2 * keys];
    previous = new int[points.length];
    next = new int[points.length];
    states = new int[points.length];
    conflicts = new Conflicts(size);
    inputs = new int[size];
    penalties = new int[size];
    effects = new int[size];
    Arrays.fill(effects, UNKNOWN);
    Arrays.fill(points, UNUSED);
    for (int head = size; head < points.length; head += 2) {
      points[head + 1] = Long.MAX_VALUE;
      connect(head, head + 1);
    }
  }

  /** Returns the last operation of a key, or else the head of its list. */
  int last(int key) {
    return previous[size + 2 * key + 1];
  }

  /** Returns the used operations of a key in order. */
  int[] order(int key) {
    return IntStream.iterate(next[size + 2 * key], this::isOperation, this::next).toArray();
  }

  /** Returns whether a node of a list is an operation, as opposed to a sentinel. */
  boolean isOperation(int node) {
    return node < size;
  }

  long point(int node) {
    return points[node];
  }

  boolean isUsed(int operation) {
    return points[operation] != UNUSED;
  }

  int previous(int node) {
    return previous[node];
  }

  int next(int node) {
    return next[node];
  }

  int stateAfter(int node) {
    return states[node];
  }

  /**
   * Returns the state after an operation, or a negative number if it would be a conflict. An
   * indeterminate operation that changes nothing is one, because it is used only for its effect.
   */
  int step(int state, int operation) {
    work.spend(1);
    int after = automaton.step(state, automaton.kind(operation));
    if (after >= 0 && after != state) {
      effects[operation] = after;
    }
    boolean isIdle = after == state && after != effects[operation];
    return isIdle && problem.isOptional(operation) ? Automaton.ILLEGAL : after;
  }

  /** Returns the state after an operation, even if it would be a conflict. */
  int force(int state, int operation) {
    int after = step(state, operation);
    return after >= 0 ? after : presumed(state, operation);
  }

  private int presumed(int state, int operation) {
    return effects[operation] == UNKNOWN ? state : effects[operation];
  }

  /** Returns the first conflict from the given operation on, or -1. */
  int conflictFrom(int operation) {
    return conflicts.from(operation);
  }

  boolean isConflict(int operation) {
    return conflicts.contains(operation);
  }

  /** Raises the cost of an operation's conflict by 1. */
  void penalize(int operation) {
    penalties[operation]++;
  }

  /** Returns by how much the moves since the last commit have raised the total cost. */
  long change() {
    return change;
  }

  /**
   * Moves an operation to a point, which may be {@link #UNUSED}.
   *
   * @param near a node in the list of the same key, from which the new place is searched
   */
  void move(int operation, long point, int near) {
    if (logged == log.length) {
      log = Arrays.copyOf(log, 2 * logged);
    }
    log[logged++] = operation;
    log[logged++] = points[operation];
    log[logged++] = previous[operation];
    int after = near;
    int walked = 1;
    for (; point != UNUSED && points[after] > point; walked++) {
      after = previous[after];
    }
    for (; points[next[after]] < point; walked++) {
      after = next[after];
    }
    work.spend(walked);
    relink(operation, point, after == operation ? previous[operation] : after);
  }

  /** Keeps the moves so far. */
  void commit() {
    logged = 0;
    change = 0;
  }

  /** Takes back the moves since the last commit. */
  void undo() {
    for (; logged > 0; logged -= 3) {
      relink((int) log[logged - 3], log[logged - 2], (int) log[logged - 1]);
    }
    change = 0;
  }

  private void relink(int operation, long point, int after) {
    boolean wasUsed = isUsed(operation);
    boolean isLater = point > points[operation];
    points[operation] = point;
    if (wasUsed && point != UNUSED && after == previous[operation]) {
      return;
    }
    // A head is no operation, so that no replay begins there.
    int oldNext = wasUsed ? next[operation] : size;
    if (wasUsed) {
      connect(previous[operation], next[operation]);
      mark(operation, false);
      change -= FEE;
    }
    // Both changes precede the replay: a counter has the same state only after the second.
    if (point != UNUSED) {
      connect(operation, next[after]);
      connect(after, operation);
      change += FEE;
      inputs[operation] = UNKNOWN;
      replayFrom(isLater ? oldNext : size);
      replayFrom(operation);
      replayFrom(next[operation]);
    }
    replayFrom(oldNext);
  }

  private void connect(int first, int second) {
    next[first] = second;
    previous[second] = first;
  }

  /** Replays operations until one begins in the same state as it did before. */
  private void replayFrom(int node) {
    int at = node;
    while (isOperation(at) && inputs[at] != states[previous[at]] && !work.isSpent()) {
      inputs[at] = states[previous[at]];
      int after = step(inputs[at], at);
      mark(at, after < 0);
      states[at] = after < 0 ? presumed(inputs[at], at) : after;
      at = next[at];
    }
  }

  private void mark(int operation, boolean isConflict) {
    if (conflicts.contains(operation) != isConflict) {
      conflicts.flip(operation);
      change += (isConflict ? 1 : -1) * (1L + penalties[operation]);
    }
  }
}
