package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.problem.Phrases;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.problem.SmallProblem;
import dev.ordeal.checkers.linearizable.internal.witness.AllOrders.Blocked;
import dev.ordeal.checkers.linearizable.internal.witness.AllOrders.Budget;
import dev.ordeal.checkers.linearizable.internal.witness.AllOrders.Outcome;
import dev.ordeal.checkers.linearizable.internal.witness.DeltaDebugging.Preserved;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes a minimal witness of a non-linearizable history.
 *
 * <p>A <em>witness</em> is a set of operations that is not linearizable on its own. To
 * <em>relax</em> an operation ("let it go" in identifiers) is to make it optional and give it an
 * unbounded interval, so that it may take effect at any time, or never. A witness is
 * <em>minimal</em> if relaxing any one of its operations makes it linearizable. Simply omitting
 * operations would not work: a read of 1 without the write of 1 is not linearizable, but that
 * proves nothing about a history in which 1 was written. (If the other operations are linearizable
 * without an operation, they also are with it relaxed.)
 *
 * <p>An operation is therefore dropped only if the rest remains non-linearizable with it and all
 * previously dropped operations relaxed. Some operations have irrelevant timing but are needed for
 * others to be legal at any time, such as the write of a value that two reads returned. They remain
 * in the witness as its <em>support</em>: the witness is not linearizable with all its support
 * relaxed, but becomes linearizable if any other operation is relaxed too.
 *
 * <p>If a specialised algorithm selected a few operations, they are kept unchanged provided that
 * they are minimal and no other operation explains them, because that algorithm gives the best
 * explanation. Otherwise {@link ImpossibleSuffix} and {@link Narrowing} drop distant operations in
 * bulk, {@link DeltaDebugging} drops operations one by one, and {@link ExplainingOperations} checks
 * the result. Where possible, the witness keeps the original anomaly name and has timing as its
 * only cause. An algorithm's selection is not enlarged to show a different anomaly unless it shows
 * none itself.
 *
 * <p>All budgets count steps, so the witness of a history is deterministic. If a budget runs out or
 * the deadline passes, the result is still a witness, but may not be minimal.
 */
final class MinimalWitness<S> {
  /**
   * The maximum number of times that a witness is rebuilt with an additional explaining operation.
   */
  private static final int MOST_ROUNDS = 8;

  /** More timed operations than this would leave no room in a bit mask for relaxed ones. */
  private static final int MOST_HELD = 48;

  private static final Preserved BEST = new Preserved(true, true, true);
  private static final Preserved OF_TIME = new Preserved(false, true, true);
  private static final Preserved OF_NAME = new Preserved(true, false, true);
  private static final Preserved SMALLEST = new Preserved(false, false, true);
  private static final Preserved WEAK = new Preserved(true, false, false);
  private static final Preserved ANY = new Preserved(false, false, false);
  private static final int[] NONE = {};

  private final Problem problem;
  private final Model<S> model;
  private final Refuted found;
  private final boolean isChosen;
  private final Transitions<S> transitions;
  private final Oracle<S> oracle;
  private final Budget budget;

  /** Operations that have no order by themselves. */
  private int[] all;

  private @Nullable ImpossibleSuffix<S> suffix;

  /** The smallest witness found so far. */
  private int[] smallest = NONE;

  MinimalWitness(
      Problem problem, Model<S> model, Refuted found, boolean isChosen, Deadline deadline) {
    this.problem = problem;
    this.model = model;
    this.found = found;
    this.isChosen = isChosen;
    this.transitions = new Transitions<>(model);
    this.all = found.operations();
    this.oracle = WitnessBudgets.ofSearches(problem, model, found, deadline);
    this.budget = WitnessBudgets.ofOrders(deadline);
  }

  /** Finds a witness among all operations that had begun, rather than in a selection. */
  Decision findAmongMore() {
    all = more();
    return find();
  }

  /** Returns the refutation with a minimal witness, which the caller must confirm. */
  Decision find() {
    if (found.isLaw()) {
      return explained(found.operations());
    }
    if (isChosen && isConclusive(found.operations())) {
      return found;
    }
    int[] start = narrowed(NONE);
    if (start.length == 0) {
      return explained(found.operations());
    }
    if (start.length > MOST_HELD) {
      return explained(start);
    }
    Decision small = shrunk(start);
    return isMisleading(small, start) ? explained(aroundCulprit(start)) : small;
  }

  /** Returns whether shrinking lost the violation, or the operations that justify a result. */
  private boolean isMisleading(Decision small, int[] start) {
    if (small == found || !(small instanceof Refuted witness)) {
      return false;
    }

    return ProvenWitness.missesViolation(problem, found, small)
        || !isChosen
            && start.length < all.length
            && !fits(witness.operations(), OF_TIME)
            && ProvenWitness.isExplainedBy(start, problem, model, witness.operations());
  }

  private int[] aroundCulprit(int[] start) {
    Problem few = problem.only(start);
    var fresh = WitnessBudgets.ofSearches(few, model, found, oracle.deadline());
    return at(start, Narrowing.fewest(few, model, fresh));
  }

  private Decision shrunk(int[] start) {
    int[] any = minimal(start, SMALLEST);
    if (any.length > 0 && fits(any, BEST)) {
      return explained(any);
    }
    for (Preserved care : List.of(BEST, OF_TIME, OF_NAME)) {
      int[] witness = fits(start, care) ? minimal(start, care) : NONE;
      if (witness.length > 0) {
        return explained(witness);
      }
    }
    boolean isDifferentViolation = isChosen && any.length > found.operations().length;
    if (any.length > 0 && !isDifferentViolation) {
      return explained(any);
    }
    if (budget.isSpent() && smallest.length > 0) {
      return explained(smallest);
    }
    int[] weak = minimal(start, WEAK);
    if (weak.length > 0 || any.length > 0) {
      return explained(weak.length > 0 ? weak : any);
    }
    var dropping = dropping(start, ANY, NONE);
    dropping.drop();
    return explained(withSupport(dropping.operations(dropping.held())));
  }

  /** Whether this is a minimal witness that nothing else explains. */
  private boolean isConclusive(int[] few) {
    if (few.length == 0 || few.length > Narrowing.ENOUGH) {
      return false;
    }
    return isTight(few) && outside(few, NONE).explaining() < 0;
  }

  /** Returns whether the operations already have the properties that {@code care} requires. */
  private boolean fits(int[] operations, Preserved care) {
    var dropping = dropping(operations, care, NONE);
    return dropping.isFitting(dropping.held());
  }

  /** Shrinks a witness to a minimal one. The result is empty if none satisfies {@code care}. */
  private int[] minimal(int[] start, Preserved care) {
    int[] needed = NONE;
    int[] from = start;
    int[] first = NONE;
    for (int round = 0; round < MOST_ROUNDS && isFew(from); round++) {
      var dropping = dropping(from, care, needed);
      dropping.drop(first);
      long witness = dropping.supported();
      note(dropping.operations(witness));
      if (!dropping.isTight(witness)) {
        // When timed, the support makes other operations unnecessary, so drop those first.
        int[] less = sorted(dropping.operations(witness), needed);
        int[] unneeded = dropping.operations(dropping.unneeded(witness));
        if (less.length == from.length && Arrays.equals(unneeded, first)) {
          return NONE;
        }
        first = unneeded;
        from = less;
        continue;
      }
      int[] held = dropping.operations(dropping.held());
      var outside = outside(held, dropping.operations(witness & ~dropping.held()));
      int explaining = outside.explaining();
      if (explaining < 0) {
        return explained(dropping.operations(witness), outside);
      }
      if (Arrays.binarySearch(needed, explaining) >= 0) {
        return NONE;
      }
      needed = sorted(needed, explaining);
      from = narrowed(needed);
      first = NONE;
    }
    return NONE;
  }

  /** Records the smallest witness that was fully examined. */
  private void note(int[] witness) {
    if (!budget.isSpent() && (smallest.length == 0 || witness.length < smallest.length)) {
      smallest = witness;
    }
  }

  private static boolean isFew(int[] operations) {
    return operations.length > 0 && operations.length <= MOST_HELD;
  }

  /**
   * Returns the witness, adding one operation that shows the timing error if the witness is illegal
   * under any timing.
   */
  private int[] explained(int[] minimal, ExplainingOperations<S> outside) {
    if (fits(minimal, OF_TIME)) {
      return minimal;
    }
    for (int one : outside.helping()) {
      int[] more = sorted(minimal, one);
      var dropping = dropping(more, OF_TIME, NONE);
      if (dropping.isTight(dropping.held()) && dropping.isFitting(dropping.held())) {
        return more;
      }
    }
    return minimal;
  }

  /**
   * Adds one operation as support if that makes a witness minimal. Unlike {@link
   * DeltaDebugging#supported}, this also considers operations that narrowing dropped. For example,
   * two updates that both replace 1 need the write of 1, or the witness blames the initial value.
   */
  private int[] withSupport(int[] witness) {
    if (witness.length > Narrowing.ENOUGH || isTight(witness)) {
      return witness;
    }
    for (int one : outside(witness, NONE).byDistance()) {
      if (budget.isSpent()) {
        break;
      }
      int[] more = sorted(witness, one);
      if (isTight(more)) {
        return more;
      }
    }
    return witness;
  }

  private boolean isTight(int[] witness) {
    var dropping = dropping(witness, ANY, NONE);
    return dropping.isTight(dropping.held());
  }

  private DeltaDebugging<S> dropping(int[] operations, Preserved care, int[] needed) {
    return new DeltaDebugging<>(orders(operations), found.name(), care, needed);
  }

  private AllOrders<S> orders(int[] operations) {
    return new AllOrders<>(
        new SmallProblem<>(problem, model, operations), transitions, budget, found.name());
  }

  private ExplainingOperations<S> outside(int[] held, int[] support) {
    return new ExplainingOperations<>(problem, model, transitions, budget, held, support);
  }

  /**
   * Returns the refuted operations, reduced if there are many, plus the needed ones. The result is
   * empty if they are linearizable.
   */
  private int[] narrowed(int[] needed) {
    boolean isOutside = IntStream.of(needed).anyMatch(one -> Arrays.binarySearch(all, one) < 0);
    if (isOutside && problem.size() <= WitnessBudgets.LONGEST) {
      // The algorithm's selection was insufficient.
      all = more();
      suffix = null;
    }
    if (all.length <= Narrowing.ENOUGH) {
      return sorted(all, needed);
    }
    int[] from = sorted(at(all, suffix().with(places(needed))), needed);
    if (from.length > Narrowing.ENOUGH) {
      int[] places = IntStream.of(needed).map(one -> Arrays.binarySearch(from, one)).toArray();
      int[] few = at(from, Narrowing.of(problem.only(from), model, oracle, places));
      return few.length > MOST_HELD || isStillImpossible(few) ? few : NONE;
    }
    return isStillImpossible(from) ? from : NONE;
  }

  /**
   * Returns the operations that began before the last refuted one ended if they are not
   * linearizable, and otherwise all operations. Later operations explain nothing, but could not be
   * relaxed.
   */
  private int[] more() {
    int end =
        IntStream.of(found.operations()).map(i -> problem.intervals().end()[i]).max().orElse(0);
    int[] begin = problem.intervals().begin();
    int[] begun = IntStream.range(0, begin.length).filter(i -> begin[i] < end).toArray();
    boolean isEnough = !Arrays.equals(begun, all) && oracle.isImpossible(problem, begun);
    return isEnough ? begun : IntStream.range(0, begin.length).toArray();
  }

  /**
   * Rechecks the operations after the needed ones were added. The narrowed set alone is known to be
   * non-linearizable.
   */
  private boolean isStillImpossible(int[] operations) {
    return oracle.isSpent() || oracle.isImpossible(problem, operations);
  }

  private ImpossibleSuffix<S> suffix() {
    if (suffix == null) {
      suffix =
          new ImpossibleSuffix<>(problem.only(all), model, oracle, places(found.prefix().order()));
    }
    return suffix;
  }

  /** Returns the positions in {@code all} of those operations that it contains. */
  private int[] places(int[] operations) {
    return IntStream.of(operations)
        .map(one -> Arrays.binarySearch(all, one))
        .filter(i -> i >= 0)
        .toArray();
  }

  private static int[] at(int[] operations, int[] places) {
    return IntStream.of(places).map(place -> operations[place]).toArray();
  }

  private static int[] sorted(int[] some, int... more) {
    return IntStream.concat(IntStream.of(some), IntStream.of(more)).sorted().distinct().toArray();
  }

  /** Returns the refutation that the given witness shows. */
  Decision explained(int[] witness) {
    // An algorithm explains its own witness better than the last violated rule does.
    if (Arrays.equals(witness, found.operations())) {
      return found;
    }
    if (witness.length > SmallProblem.MOST) {
      return withOriginalText(witness);
    }
    var few = new SmallProblem<>(problem, model, witness);
    var orders = new AllOrders<>(few, transitions, WitnessBudgets.ofProof(), found.name());
    Outcome outcome = orders.ofPlain(few.all(), 0);
    if (outcome == Outcome.ORDERED) {
      // Adding operations may have made the original witness linearizable.
      return found;
    }
    Blocked<S> blocked = orders.blocked();
    if (outcome == Outcome.UNKNOWN || blocked == null) {
      return withOriginalText(witness);
    }
    int stuck = problem.completion(orders.few().operation(blocked.number()));
    int last = BreakingPoint.of(problem, model, witness).orElse(stuck);
    var other =
        last == stuck
            ? Optional.<Illegal<S>>empty()
            : BreakingPoint.rule(problem.only(witness), model, last);
    int blamed = other.isPresent() ? last : stuck;
    String because = new Phrases(problem).unexplained(other.orElse(blocked.rule()), blamed);
    int operation = problem.operationAt(problem.history().partner(blamed));
    return new Refuted(
        blocked.rule().name(), because, witness, false, operation, found.prefix(), found.steps());
  }

  /**
   * Returns the refutation with another witness, unless that lacks the operation that it blames.
   */
  private Refuted withOriginalText(int[] witness) {
    return found.blamed() < 0 || Arrays.binarySearch(witness, found.blamed()) >= 0
        ? found.with(witness)
        : found;
  }
}
