package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.List;

/**
 * Prunes the linearizability search by looking at the results of upcoming reads. If the model state
 * of a partial linearization can no longer lead to the next observed result, that candidate is
 * discarded at once, instead of when the result arrives.
 *
 * <p>Only one call is examined: of the read-only calls that the candidate has not yet linearized,
 * the one that completes first. If only an overwrite, such as a register write, could still lead to
 * that call's result, then a suitable overwrite must remain to be linearized and must begin before
 * the call ends.
 */
final class Lookahead<S> {
  /** The maximum number of upcoming calls that are examined. */
  private static final int PASSED = 8;

  private final OpenOperations open;
  private final Automaton<S> automaton;
  private final int[] end;

  /** The completed pure calls, in completion order. */
  private final int[] completed;

  private final ComingOverwrites overwrites;

  private int next;
  private int rank;
  private int provenAt;
  private int unsatisfiable = -1;

  /** A state in which that operation was given up; empty if only unobservable ones were. */
  private List<S> lostState = List.of();

  Lookahead(Problem problem, OpenOperations open, Automaton<S> automaton) {
    this.open = open;
    this.automaton = automaton;
    this.end = problem.intervals().end();
    int[] events = problem.events();
    completed =
        Arrays.stream(events)
            .filter(event -> (event & 1) == 1 && open.isPure(event >> 1))
            .map(event -> event >> 1)
            .toArray();
    overwrites = new ComingOverwrites(problem, open, automaton);
  }

  /** Advances to the event with the given rank. */
  void advance(int toRank) {
    rank = toRank;
    while (next < completed.length && end[completed[next]] < toRank) {
      next++;
    }
  }

  /** Returns whether a configuration can never produce the next result. */
  boolean isLost(Configuration configuration) {
    int last = Math.min(completed.length, next + PASSED);
    for (int i = next; i < last; i++) {
      int operation = completed[i];
      int slot = open.slot(operation);
      if (slot >= 0 && configuration.isPlaced(slot)) {
        continue;
      }
      int step = automaton.step(configuration.state(), automaton.kind(operation));
      boolean isLost =
          step == Automaton.HOPELESS
              || step == Automaton.STUCK
                  && open.isOneObject()
                  && !overwrites.mayCome(configuration, operation, rank);
      if (isLost && end[operation] + 1 >= provenAt) {
        provenAt = end[operation] + 1;
        lostState =
            configuration.state() == Automaton.UNSEEN && unsatisfiable == operation
                ? lostState
                : automaton.known(configuration.state());
        unsatisfiable = operation;
      }
      return isLost;
    }
    return false;
  }

  /** Returns a rank such that the operations that began before it justify all pruning so far. */
  int provenAt() {
    return provenAt;
  }

  /** Returns the last operation to end among those that caused pruning, or -1. */
  int unsatisfiable() {
    return unsatisfiable;
  }

  /** Returns a state that was pruned because of that operation, if one is known. */
  List<S> lostState() {
    return lostState;
  }
}
