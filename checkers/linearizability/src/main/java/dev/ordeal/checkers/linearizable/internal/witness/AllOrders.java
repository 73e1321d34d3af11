package dev.ordeal.checkers.linearizable.internal.witness;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.linearizable.internal.problem.SmallProblem;
import org.jspecify.annotations.Nullable;

/**
 * Searches exhaustively for a linearization of a few operations, as part of minimising a witness.
 * It records which operation blocked the attempts that got furthest.
 *
 * <p>This is Wing and Gong's search (1993) with Lowe's memoisation (2017), on bit masks and without
 * the model's hints that apply only to indeterminate operations. Each operation is either
 * <i>timed</i> (it must take effect between its invocation and its completion), <i>timeless</i> (it
 * must take effect, but at any time) or <i>relaxed</i> (it may take effect at any time, or never).
 *
 * <ul>
 *   <li>An operation that is legal now and changes nothing is placed immediately, because it can be
 *       moved here in any linearization.
 *   <li>Of two calls of the same kind, the one that precedes more operations in real time goes
 *       first. Swapping them in a linearization yields another linearization.
 *   <li>Optional operations are tried last. Of two otherwise equal attempts, the one that has
 *       placed fewer of them dominates the other; see {@link Visited}.
 * </ul>
 *
 * <p>If the search takes long, it is repeated with the model's hints; see {@link Pruning}.
 */
final class AllOrders<S> {
  /** An uncached step of the model costs as much as this many cached steps. */
  private static final int STEPS_OF_MODEL = 10;

  /** The number of steps to try without hints. */
  private static final int PLAIN_STEPS = 2_000;

  /** The number of steps to try without hints once {@code PLAIN_STEPS} has proved too few. */
  private static final int FEWER_PLAIN_STEPS = 50;

  /** The result of a search. */
  enum Outcome {
    ORDERED,
    IMPOSSIBLE,
    /** The budget was spent. */
    UNKNOWN
  }

  /**
   * The operation that blocked one of the furthest attempts, and the rule that it would violate.
   */
  record Blocked<S>(int number, Illegal<S> rule) {}

  /** The steps that remain for all searches, and the limit for a single search. */
  static final class Budget {
    private final long each;

    /**
     * The steps that a search gets without hints. If they were too few once, they usually are
     * again.
     */
    private int plainSteps = PLAIN_STEPS;

    long left;

    private final Deadline deadline;

    Budget(long each, long left, Deadline deadline) {
      this.each = each;
      this.left = left;
      this.deadline = deadline;
    }

    boolean isSpent() {
      if (left > 0 && deadline.isOver()) {
        left = 0;
      }
      return left <= 0;
    }
  }

  private final SmallProblem<S> few;
  private final Transitions<S> transitions;
  private final Budget budget;
  private final String preferred;
  private final int[] kinds;
  private final Pruning<S> pruning;
  private final long pure;
  private final Visited visited = new Visited();

  /** For each operation, the others of its kind, and those among them that currently go first. */
  private final long[] alike;

  private final long[] twins;

  /** The timed operations, all operations, and those that must be placed. */
  private long timed;

  private long all;
  private long required;

  private long stepsLeft;
  private boolean isHinted;
  private int furthest;
  private int blockedNumber;
  private @Nullable Illegal<S> blockedRule;

  /**
   * Creates a search that, among equally deep failures, reports the one with the preferred anomaly
   * name.
   */
  AllOrders(SmallProblem<S> few, Transitions<S> transitions, Budget budget, String preferred) {
    this.few = few;
    this.transitions = transitions;
    this.budget = budget;
    this.preferred = preferred;
    kinds = new int[few.size()];
    twins = new long[few.size()];
    alike = new long[few.size()];
    long changesNothing = 0;
    for (int i = 0; i < kinds.length; i++) {
      changesNothing |= few.isPure(i) ? 1L << i : 0;
      kinds[i] = transitions.kind(few.call(i));
      for (int j = 0; j < i; j++) {
        alike[i] |= kinds[i] == kinds[j] ? 1L << j : 0;
        alike[j] |= kinds[i] == kinds[j] ? 1L << i : 0;
      }
    }
    pure = changesNothing;
    pruning = new Pruning<>(few, transitions, kinds);
  }

  SmallProblem<S> few() {
    return few;
  }

  /**
   * Searches for a linearization of the timed operations {@code inTime} and the relaxed operations
   * {@code relaxed}.
   */
  Outcome of(long inTime, long relaxed) {
    return of(inTime, 0, relaxed);
  }

  /** Searches for a linearization of the given timed, timeless and relaxed operations. */
  Outcome of(long inTime, long timeless, long relaxed) {
    timed = inTime;
    all = inTime | timeless | relaxed;
    required = (inTime | timeless) & few.required();
    pruning.setQuery(timed, all, required);
    findTwins();
    Outcome plain = search(false, budget.plainSteps);
    if (plain != Outcome.UNKNOWN) {
      return plain;
    }
    budget.plainSteps = FEWER_PLAIN_STEPS;
    return search(true, budget.each);
  }

  /** Searches for a linearization without using the model's hints. */
  Outcome ofPlain(long inTime, long relaxed) {
    timed = inTime;
    all = inTime | relaxed;
    required = inTime & few.required();
    findTwins();
    return search(false, budget.each);
  }

  private Outcome search(boolean withHints, long most) {
    isHinted = withHints;
    furthest = -1;
    blockedRule = null;
    long given = budget.isSpent() ? 0 : Math.min(most, budget.left);
    stepsLeft = given;
    if (given <= 0) {
      return Outcome.UNKNOWN;
    }
    visited.clear();
    boolean isOrdered = extend(0, Transitions.INITIAL);
    budget.left -= given - stepsLeft + few.size();
    return isOrdered ? Outcome.ORDERED : stepsLeft < 0 ? Outcome.UNKNOWN : Outcome.IMPOSSIBLE;
  }

  private void findTwins() {
    for (long left = all; left != 0; left &= left - 1) {
      int i = Long.numberOfTrailingZeros(left);
      twins[i] = 0;
      for (long others = all & alike[i]; others != 0; others &= others - 1) {
        int j = Long.numberOfTrailingZeros(others);
        twins[i] |= goesFirst(j, i) ? 1L << j : 0;
      }
    }
  }

  private boolean goesFirst(int one, int other) {
    if (isRequired(one) != isRequired(other)) {
      return isRequired(one);
    }
    long after = after(one);
    long otherAfter = after(other);
    return (otherAfter & ~after) == 0 && (after != otherAfter || one < other);
  }

  private long after(int number) {
    return (timed >>> number & 1) == 0 ? 0 : few.after(number) & timed;
  }

  private boolean isRequired(int number) {
    return (required >>> number & 1) != 0;
  }

  private boolean extend(long placed, int state) {
    if ((required & ~placed) == 0) {
      return true;
    }
    long next = next(placed);
    if (state == Pruning.UNSEEN) {
      return extendByBlind(next, placed, state);
    }
    for (long left = next & required; left != 0; left &= left - 1) {
      int i = Long.numberOfTrailingZeros(left);
      if (few.isPure(i) && step(state, i) == state) {
        return extend(placed | 1L << i, state);
      }
    }
    if (isHinted) {
      int known = transitions.size();
      stepsLeft -= pruning.look(placed, state);
      stepsLeft -= (transitions.size() - known) * (STEPS_OF_MODEL - 1L);
      if (pruning.lost() >= 0) {
        note(placed, pruning.lost(), pruning.lostStep());
        return false;
      }
      if (pruning.isUnseen()) {
        return pruning.isDone(placed) || extendByBlind(next, placed, Pruning.UNSEEN);
      }
    }
    return extendInTurn(next, placed, state);
  }

  private boolean extendByBlind(long next, long placed, int state) {
    return extendInTurn(next & ~pure, placed, state);
  }

  private boolean extendInTurn(long next, long placed, int state) {
    if (!visited.add(placed & required, placed & ~required, state)) {
      return false;
    }
    long first = first(next);
    return extendByAny(first & required, placed, state)
        || extendByAny(first & ~required, placed, state);
  }

  private boolean extendByAny(long some, long placed, int state) {
    for (long left = some; left != 0 && stepsLeft >= 0; left &= left - 1) {
      int i = Long.numberOfTrailingZeros(left);
      int to = step(state, i);
      if (to < 0) {
        note(placed, i, to);
      } else if ((isRequired(i) || to != state) && extend(placed | 1L << i, to)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the candidates that do not have to wait for another candidate of the same kind. */
  private long first(long next) {
    long first = next;
    for (long left = next; left != 0; left &= left - 1) {
      int i = Long.numberOfTrailingZeros(left);
      first &= (twins[i] & next) == 0 ? -1 : ~(1L << i);
    }
    return first;
  }

  /** Returns the operations that precedence allows to come next. */
  private long next(long placed) {
    long next = 0;
    long waiting = timed & ~placed;
    for (long left = all & ~placed; left != 0; left &= left - 1) {
      int i = Long.numberOfTrailingZeros(left);
      boolean isFree = (timed >>> i & 1) == 0;
      next |= isFree || (few.before(i) & waiting) == 0 ? 1L << i : 0;
    }
    return next;
  }

  private int step(int state, int number) {
    if (state == Pruning.UNSEEN) {
      stepsLeft--;
      return pruning.stepUnseen(number);
    }
    int known = transitions.size();
    int to = transitions.step(state, kinds[number]);
    stepsLeft -= transitions.size() == known ? 1 : STEPS_OF_MODEL;
    return to;
  }

  private void note(long placed, int number, int step) {
    if (!isRequired(number)) {
      return;
    }
    int depth = Long.bitCount(placed & required);
    Illegal<S> rule = transitions.rule(step);
    if (depth > furthest || depth == furthest && isMoreInformative(number, rule)) {
      furthest = depth;
      blockedNumber = number;
      blockedRule = rule;
    }
  }

  /**
   * Returns whether a failure is more informative: it has the preferred name or, failing that, its
   * operation ends earlier.
   */
  private boolean isMoreInformative(int number, Illegal<S> rule) {
    boolean isPreferred = rule.name().equals(preferred);
    boolean wasPreferred = blockedRule != null && blockedRule.name().equals(preferred);
    return isPreferred == wasPreferred ? few.end(number) < few.end(blockedNumber) : isPreferred;
  }

  /**
   * Returns the operation that blocked one of the furthest attempts, or null if none was blocked.
   */
  @Nullable Blocked<S> blocked() {
    return blockedRule == null ? null : new Blocked<>(blockedNumber, blockedRule);
  }
}
