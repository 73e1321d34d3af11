package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;

/**
 * Lets the linearizability search merge model states that no later read can tell apart. A state is
 * <i>unobservable</i> if no remaining read-only call can be legal in it, or in any state that
 * follows it before the next overwrite. An overwrite is a call, such as a register write, that
 * replaces the whole state.
 *
 * <p>If all other calls are always legal, unobservable states are equivalent and one represents
 * them all. For example, the order of appends that are never read does not matter. An operation
 * that leads to such a state is not linearized until it completes. If an overwrite has been
 * linearized by then, the operation can go just before that overwrite.
 *
 * <p>Only calls that begin before the <i>horizon</i> are considered. The horizon is the earliest
 * completion among the overwrites that have not begun yet, because any later call sees that
 * overwrite's effect.
 */
final class UnobservedStates {
  private static final int UNKNOWN = -1;

  private final Problem problem;
  private final OpenOperations open;
  private final Automaton<?> automaton;
  private final int[] begin;

  /** The completed pure calls, in invocation order. */
  private final int[] completed;

  /** Per rank the first end of an overwrite that begins there or later. */
  private final int[] horizon;

  /**
   * For each state, the index in {@code completed} of the first future call that may observe it.
   */
  private int[] seenBy = new int[0];

  private int next;
  private int rank;

  UnobservedStates(Problem problem, OpenOperations open, Automaton<?> automaton) {
    this.problem = problem;
    this.open = open;
    this.automaton = automaton;
    this.begin = problem.intervals().begin();
    int[] events = problem.events();
    int[] end = problem.intervals().end();
    boolean isNeeded = open.isForgetful();
    completed =
        Arrays.stream(isNeeded ? events : new int[0])
            .filter(event -> (event & 1) == 0 && open.isPure(event >> 1))
            .map(event -> event >> 1)
            .toArray();
    horizon = new int[isNeeded ? events.length + 1 : 0];
    if (isNeeded) {
      horizon[events.length] = Intervals.NEVER;
    }
    for (int i = horizon.length - 2; i >= 0; i--) {
      int operation = events[i] >> 1;
      boolean begins = (events[i] & 1) == 0 && open.isOverwrite(operation);
      horizon[i] = Math.min(horizon[i + 1], begins ? end[operation] : Intervals.NEVER);
    }
  }

  /** Advances to the event with the given rank. */
  void advance(int toRank) {
    rank = toRank;
    while (next < completed.length && begin[completed[next]] < toRank) {
      next++;
    }
  }

  /** Clears the cache after the states have been renumbered. */
  void forgetStates() {
    Arrays.fill(seenBy, UNKNOWN);
  }

  /** Makes a configuration forget its state if that is unobservable, and returns whether it is. */
  boolean forget(Configuration configuration) {
    if (!open.isForgetful()) {
      return false;
    }
    if (configuration.state() == Automaton.UNSEEN) {
      return true;
    }
    if (isSeenLater(configuration.state()) || isSeenNow(configuration)) {
      return false;
    }
    configuration.forgetState();
    return true;
  }

  private boolean isSeenNow(Configuration configuration) {
    for (int word = 0; word < open.width(); word++) {
      long left = configuration.unplaced(word) & open.pure(word);
      for (; left != 0; left &= left - 1) {
        int operation = open.operation((word << 6) + Long.numberOfTrailingZeros(left));
        if (maySee(operation, configuration.state())) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isSeenLater(int state) {
    if (state >= seenBy.length) {
      int known = seenBy.length;
      seenBy = Arrays.copyOf(seenBy, Math.max(64, 2 * state));
      Arrays.fill(seenBy, known, seenBy.length, UNKNOWN);
    }
    int at = Math.max(seenBy[state], next);
    while (at < completed.length
        && begin[completed[at]] < horizon[rank]
        && !maySee(completed[at], state)) {
      at++;
    }
    seenBy[state] = at;
    return at < completed.length && begin[completed[at]] < horizon[rank];
  }

  private boolean maySee(int operation, int state) {
    if (problem.isOptional(operation)) {
      return false;
    }
    int step = automaton.step(state, automaton.kind(operation));
    return step != Automaton.STUCK && step != Automaton.HOPELESS;
  }
}
