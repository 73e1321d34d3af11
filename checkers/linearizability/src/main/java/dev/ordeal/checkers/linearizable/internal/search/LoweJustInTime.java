package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Phrases;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides linearizability for any model by just-in-time linearization (Lowe, "Testing for
 * linearizability", 2017, section 4), advancing all configurations together from event to event.
 *
 * <p>A <i>configuration</i> records which of the <i>open</i> operations (those in flight) have
 * already been placed in the order, and the state that this order leads to. Operations are placed
 * only when some operation ends. The search then tries all sequences of open operations that place
 * the ending one. A configuration with no such sequence is discarded, and if none remains, the
 * history is not linearizable. The size of a configuration depends only on the number of open
 * operations, and only the current configurations are kept. Hints that the model declares reduce
 * the number of configurations without affecting the result:
 *
 * <ul>
 *   <li><b>Pure (read-only) calls</b> are placed as soon as they are legal. They do not change the
 *       state, so any order that continues from here can have them here.
 *   <li><b>Blind calls</b> are legal in every state, like overwrites and appends. Those that are
 *       open when an overwrite is placed become <i>absorbable</i>: each could be placed just before
 *       the overwrite with no observable effect, so it may count as placed or as unplaced,
 *       whichever is needed. No sequence therefore has an overwrite directly after an unobserved
 *       blind call, because the overwrite alone can absorb that call. The same holds after an
 *       unobserved optional operation.
 *   <li><b>States that can no longer be observed</b> are merged into one; see {@link
 *       UnobservedStates}. An operation that leads to such a state is delayed until it ends. If an
 *       overwrite comes first, it absorbs the operation; otherwise the operation's position is
 *       unobservable.
 *   <li><b>Calls of the same kind</b> are interchangeable, so the one that ends first is placed
 *       first. If a linearization has them the other way round, swapping them yields another
 *       linearization.
 *   <li><b>Optional (indeterminate) operations</b> need not be placed. Of two otherwise equal
 *       configurations, the one that has placed fewer of them dominates the other. Those that the
 *       model declares irrelevant ({@link Model#isNeedless}) count as finished.
 * </ul>
 *
 * <p>{@link Lookahead} discards configurations that cannot produce an upcoming result.
 *
 * <p>An operation that begins at the instant at which the previous one of its process ends must
 * wait for that one. Neither of the two is interchangeable or absorbable, because the later one
 * must know whether the earlier one is placed.
 *
 * @param <S> the type of the model's state
 */
final class LoweJustInTime<S> {
  static final String NAME = "lowe-just-in-time";

  /** Unused states are discarded only once there are more states than this. */
  private static final int STATES_KEPT = 1 << 12;

  /** Visiting this many configurations costs about one step. */
  private static final int AT_ONCE = 16;

  private final Problem problem;
  private final Automaton<S> automaton;
  private final Lineage lineage = new Lineage();
  private final OpenOperations open;
  private final SharedWork sharedWork;
  private final long budgetSteps;
  private final long budgetBytes;

  private final Dominance dominance = new Dominance();
  private final Beam beam;
  private final Lookahead<S> lookahead;
  private final UnobservedStates unobserved;

  /** The configuration being expanded, and the successor being built. */
  private final Configuration from;

  private final Configuration child;

  private ConfigurationSet now = new ConfigurationSet(0);
  private ConfigurationSet next = new ConfigurationSet(0);
  private ConfigurationSet budget = new ConfigurationSet(0);
  private int statesLeft = STATES_KEPT;
  private long steps;

  LoweJustInTime(
      Problem problem,
      Model<S> model,
      Automaton<S> automaton,
      Beam beam,
      SharedWork sharedWork,
      long budgetSteps,
      long budgetBytes) {
    this.problem = problem;
    this.automaton = automaton;
    this.beam = beam;
    this.sharedWork = sharedWork;
    this.budgetSteps = budgetSteps;
    this.budgetBytes = budgetBytes;
    open = new OpenOperations(problem, model, automaton);
    lookahead = new Lookahead<>(problem, open, automaton);
    unobserved = new UnobservedStates(problem, open, automaton);
    from = new Configuration(open, automaton, lineage);
    child = new Configuration(open, automaton, lineage);
    child.addTo(now);
  }

  /** Processes all events in order. */
  Decision decide() {
    int[] events = problem.events();
    for (int rank = 0; rank < events.length; rank++) {
      int operation = events[rank] >> 1;
      lookahead.advance(rank);
      unobserved.advance(rank);
      sharedWork.spend(now.size() / AT_ONCE);
      if ((events[rank] & 1) == 0) {
        begin(operation);
      } else if (!end(operation)) {
        beam.met(rank);
        return isSpent() || isTooLarge() ? undecided(rank) : refuted(operation, rank);
      } else if (sharedWork.isSpent()) {
        return undecided(rank);
      }
    }
    return new Ordered(lineage.order(now.lineage(0), open::isOverwrite), steps);
  }

  private void begin(int operation) {
    open.begin(operation);
    if (open.width() > now.width()) {
      widen();
    }
    if (open.isPure(operation) || problem.isOptional(operation)) {
      for (int i = 0; i < now.size(); i++) {
        child.take(now, i);
        child.settle();
        child.putBack(now, i);
      }
    }
  }

  /** Adds one word to each bit set of slots. */
  private void widen() {
    var wider = new ConfigurationSet(open.width());
    for (int i = 0; i < now.size(); i++) {
      child.takeFromNarrower(now, i, open.width());
      child.addTo(wider);
    }
    now = wider;
    next = new ConfigurationSet(open.width());
    budget = new ConfigurationSet(open.width());
  }

  private void swap() {
    var old = now;
    now = next;
    next = old;
  }

  /**
   * Places an ending operation in all configurations. Returns false if none remains or the budget
   * runs out.
   */
  private boolean end(int operation) {
    int slot = open.slot(operation);
    if (!isPlacedInAll(1 + (slot >> 6), 1L << slot)) {
      if (!(beam.savesOptional(open) && placeInAll(slot, false)) && !placeInAll(slot, true)) {
        return false;
      }
      swap();
      dominance.prune(now, open.optional());
      beam.narrow(now, open);
    }
    open.end(operation);
    closeOptional();
    forget();
    return true;
  }

  /**
   * Returns whether every configuration has already placed an operation, and if so clears its slot.
   */
  private boolean isPlacedInAll(int word, long bit) {
    for (int i = 0; i < now.size(); i++) {
      if ((now.words()[now.at(i) + word] & bit) == 0) {
        return false;
      }
    }
    for (int i = 0; i < now.size(); i++) {
      now.words()[now.at(i) + word] &= ~bit;
    }
    return true;
  }

  private boolean placeInAll(int slot, boolean usesOptional) {
    next.clear();
    budget.clear();
    for (int i = 0; i < now.size(); i++) {
      child.take(now, i);
      unobserved.forget(child);
      if (child.isPlaced(slot)) {
        child.close(slot);
        child.addTo(next);
        continue;
      }
      child.addTo(budget);
      if (child.isAbsorbable(slot)) {
        child.absorb(slot);
        child.close(slot);
        child.addTo(next);
      }
    }
    for (int i = 0; i < budget.size(); i++) {
      expand(i, slot, usesOptional);
      if (isSpent() || (i & 0xff) == 0xff && isTooLarge()) {
        return false;
      }
    }
    return next.size() > 0;
  }

  private boolean isSpent() {
    return steps > budgetSteps || sharedWork.isSpent();
  }

  private boolean isTooLarge() {
    return now.bytes() + next.bytes() + budget.bytes() + lineage.bytes() + automaton.bytes()
        > budgetBytes;
  }

  /**
   * Tries each open operation as the next one. A successor that places the ending operation is
   * complete.
   */
  private void expand(int index, int ending, boolean usesOptional) {
    from.take(budget, index);
    for (int word = 0; word < open.width(); word++) {
      long candidates =
          from.unplaced(word) & ~open.pure(word) & (usesOptional ? -1 : ~open.optional()[word]);
      for (; candidates != 0; candidates &= candidates - 1) {
        int slot = (word << 6) + Long.numberOfTrailingZeros(candidates);
        int operation = open.operation(slot);
        if (isNeverBest(slot, operation)) {
          continue;
        }
        steps++;
        sharedWork.spend(1);
        int kind = automaton.kind(operation);
        int after = automaton.step(from.state(), kind);
        boolean isOptional = problem.isOptional(operation);
        if (after == Automaton.HOPELESS && !isOptional) {
          return;
        }
        if (after < 0 || isOptional && isUseless(operation, kind, after)) {
          continue;
        }
        child.take(budget, index);
        child.place(slot, after, isOptional);
        if (after != from.state() && lookahead.isLost(child) || isForgotten(slot, ending)) {
          continue;
        }
        if (child.isPlaced(ending)) {
          child.close(ending);
          child.addTo(next);
        } else if (beam.mayGrow(budget.size())) {
          child.addTo(budget);
        }
      }
    }
  }

  /** Returns whether an operation leads to an unobservable state although it could be delayed. */
  private boolean isForgotten(int slot, int ending) {
    return unobserved.forget(child) && slot != ending && child.isUnused();
  }

  /** Returns whether an operation must wait, or placing another one is at least as good. */
  private boolean isNeverBest(int slot, int operation) {
    if (from.isUnused() && open.isOverwrite(operation)) {
      return true;
    }
    int touched = open.touchedSlot(operation);
    return touched >= 0 && !from.isPlaced(touched) || hasTwinBefore(slot);
  }

  /** Returns whether an interchangeable unplaced operation ends earlier. */
  private boolean hasTwinBefore(int slot) {
    for (int twin = open.twinBefore(slot); twin >= 0; twin = open.twinBefore(twin)) {
      if (!from.isPlaced(twin) && from.isAbsorbable(twin) == from.isAbsorbable(slot)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether an optional operation changes nothing, is needless, or has the same effect as a
   * required overwrite.
   */
  private boolean isUseless(int operation, int kind, int after) {
    if (after == from.state() && !(open.isOverwrite(operation) && from.hasToAbsorb())) {
      return true;
    }
    if (automaton.isRedundant(from.state(), kind)) {
      return true;
    }
    if (!open.isOverwrite(operation) || open.isTied()) {
      return false;
    }
    for (int word = 0; word < open.width(); word++) {
      long others = from.unplaced(word) & open.overwriting(word);
      for (; others != 0; others &= others - 1) {
        int other = open.operation((word << 6) + Long.numberOfTrailingZeros(others));
        if (automaton.step(from.state(), automaton.kind(other)) == after) {
          return true;
        }
      }
    }
    return false;
  }

  /** Frees the slots of the optional operations that all configurations have finished with. */
  private void closeOptional() {
    for (int word = 0; word < open.width(); word++) {
      long done = open.open(word) & open.optional()[word];
      for (int i = 0; i < now.size() && done != 0; i++) {
        done &= now.words()[now.at(i) + 1 + word];
      }
      if (done == 0) {
        continue;
      }
      for (long left = done; left != 0; left &= left - 1) {
        open.end(open.operation((word << 6) + Long.numberOfTrailingZeros(left)));
      }
      for (int i = 0; i < now.size(); i++) {
        now.words()[now.at(i) + 1 + word] &= ~done;
      }
    }
  }

  /** Discards unreachable orders and states once there are many. */
  private void forget() {
    if (lineage.isWorthForgetting()) {
      lineage.forgetAllBut(now);
    }
    if (automaton.states() > statesLeft) {
      automaton.forgetAllBut(now);
      unobserved.forgetStates();
      statesLeft = Math.max(STATES_KEPT, 4 * automaton.states());
    }
  }

  private Undecided undecided(int reached) {
    int rank = beam.met(reached);
    int ended = 0;
    for (int i = 0; i < rank; i++) {
      ended += problem.events()[i] & 1;
    }
    int operation = problem.events()[rank] >> 1;
    String moment = Notation.moment(problem.history().time(problem.completion(operation)));
    String tooMuch =
        sharedWork.isSpent() ? sharedWork + "" : "using " + budgetBytes / (1 << 20) + " MiB";
    String spent = steps > budgetSteps ? steps + " steps" : tooMuch;
    if (ended == 0) {
      // Another algorithm may have used up the time.
      long indeterminate = IntStream.range(0, problem.size()).filter(problem::isOptional).count();
      String cause = indeterminate == 0 ? "" : ", " + indeterminate + " of them indeterminate,";
      return new Undecided(
          "the search of %d operations%s gave up after %s".formatted(problem.size(), cause, spent),
          steps);
    }
    return new Undecided(
        ("the first %d of %d operations are linearizable, but the search gave up at the operation"
                + " that ends at %s after %s")
            .formatted(ended, problem.size(), moment, spent),
        steps);
  }

  /** Blames the last operation to end among those at which a configuration was discarded. */
  private Refuted refuted(int operation, int rank) {
    int last = Math.max(rank, lookahead.provenAt() - 1);
    int blamed = last > rank ? lookahead.unsatisfiable() : operation;
    Stream<S> tried =
        IntStream.range(0, blamed == operation ? budget.size() : 0)
            .boxed()
            .flatMap(i -> automaton.known((int) budget.words()[budget.at(i)]).stream());
    List<S> pruned = blamed == lookahead.unsatisfiable() ? lookahead.lostState() : List.of();
    Illegal<S> rule = automaton.rule(Stream.concat(tried, pruned.stream()), problem.call(blamed));
    // A read in flight proves nothing, and the write that it observes may not have begun.
    int[] begun =
        IntStream.range(0, problem.size())
            .filter(i -> problem.intervals().begin()[i] < last)
            .filter(i -> problem.intervals().end()[i] <= last || !open.isPure(i) || open.isTied(i))
            .toArray();
    // If all updates are always legal, a pruned configuration would have lasted until its read.
    int events = open.isForgetful() && !open.isTied() ? last : rank;
    var prefix = new Decision.Prefix(events, lineage.order(now.lineage(0), open::isOverwrite));
    String because = new Phrases(problem).unexplained(rule, problem.completion(blamed));
    return new Refuted(rule.name(), because, begun, false, blamed, prefix, steps);
  }
}
