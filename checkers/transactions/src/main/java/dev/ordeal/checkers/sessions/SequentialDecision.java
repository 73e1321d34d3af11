package dev.ordeal.checkers.sessions;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The result of deciding whether a set of operations is sequentially consistent.
 *
 * @param algorithm the method that decided, or the last one that gave up
 * @param order a sequentially consistent order, if one was found
 * @param culprits operations that are inconsistent on their own, if a violation was found
 * @param steps the number of steps spent
 */
record SequentialDecision(
    String algorithm, Optional<int[]> order, Optional<Set<Integer>> culprits, long steps) {

  private static final int ALL_GUARANTEES = 15;
  private static final String COHERENCE = "version-constraint-graph";
  private static final String GUESS = "real-time-guess";
  private static final String SATURATION = "saturation";
  private static final String SEARCH = "saturation-and-search";

  /** Returns whether the violation was proved by a cycle rather than by an exhaustive search. */
  boolean isCycle() {
    return culprits.isPresent() && !algorithm.equals(SEARCH);
  }

  /** Decides within a step budget, trying the cheapest methods first. */
  static SequentialDecision of(RegisterObservations observed, long budgetSteps) {
    var conflict = incoherent(observed);
    if (conflict.isPresent()) {
      return new SequentialDecision(COHERENCE, Optional.empty(), conflict, 0);
    }
    var program = new Program(observed);
    var guess = new RealTimeGuess(program);
    var guessed = guess.order();
    if (guessed.isPresent()) {
      return new SequentialDecision(GUESS, guessed, Optional.empty(), program.size);
    }
    var saturation = new Saturation(program);
    var outcome = saturation.run(budgetSteps);
    if (outcome == Saturation.Outcome.CYCLE) {
      var culprits = new Derivation(program, saturation).operations();
      return new SequentialDecision(
          SATURATION, Optional.empty(), Optional.of(culprits), saturation.steps());
    }
    var search = new OrderSearch(program, saturation.graph(), guess.moments());
    var found = search.run(budgetSteps);
    return new SequentialDecision(
        SEARCH,
        found == OrderSearch.Outcome.FOUND ? Optional.of(search.order()) : Optional.empty(),
        found == OrderSearch.Outcome.IMPOSSIBLE ? Optional.of(placed(program)) : Optional.empty(),
        saturation.steps() + search.steps());
  }

  /**
   * Finds a key that violates the four session guarantees. They are necessary for sequential
   * consistency, because a sequential order defines a version order for each key in which every
   * read returns the newest version so far.
   */
  private static Optional<Set<Integer>> incoherent(RegisterObservations observed) {
    var sessions = new KeyGraph.Sessions(observed.sessions());
    for (int key = 0; key < observed.keys(); key++) {
      var graph = KeyGraph.of(observed, key, sessions);
      if (graph.order(ALL_GUARANTEES).isEmpty()) {
        int[] versions = graph.contradiction(ALL_GUARANTEES);
        var cycle = VersionCycle.among(observed, key, versions, ALL_GUARANTEES);
        return Optional.of(cycle.operations());
      }
    }
    return Optional.empty();
  }

  private static Set<Integer> placed(Program program) {
    var placed = new LinkedHashSet<Integer>();
    for (int operation : program.bySession) {
      placed.add(operation);
    }
    return placed;
  }
}
