package dev.ordeal.checkers.transactions.internal.isolation;

import dev.ordeal.checkers.internal.budget.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A small conflict-driven clause-learning SAT solver, following Eén and Sörensson, <i>An Extensible
 * SAT-solver</i> (2003).
 *
 * <p>Variables are called <i>choices</i>, and a choice that is true is <i>kept</i>. The literal
 * {@code 2 * c} asserts choice c, and {@code 2 * c + 1} negates it. Choices are true unless a
 * clause forces otherwise. Phases are saved between calls, because clauses are added incrementally.
 */
final class SatSolver {
  private static final int NONE = -1;

  /** The memory of a choice, including the caller's index of it. */
  private static final long BYTES_PER_CHOICE = 500;

  private static final long BYTES_PER_CLAUSE = 50;

  private final List<int[]> clauses = new ArrayList<>();

  /** For each literal, the clauses that watch it. */
  private final List<IntArrayList> watching = new ArrayList<>();

  /** For each choice: 0 if unassigned, 1 if true, -1 if false. */
  private byte[] value = new byte[64];

  private boolean[] savedPhase = new boolean[64];
  private int[] level = new int[64];
  private int[] reason = new int[64];
  private boolean[] isSeen = new boolean[64];

  /** For each choice, its decision priority. Choices with a higher priority are negated last. */
  private long[] priority = new long[64];

  /** The choices in decision order, highest priority first. */
  private int[] sequence = {};

  /** Per choice its place in the sequence. */
  private int[] turn = {};

  private final IntArrayList trail = new IntArrayList();
  private final IntArrayList levels = new IntArrayList();
  private int trailSize;
  private int depth;
  private int propagated;
  private int next;
  private boolean isRefuted;
  private long conflicts;
  private long bytes;

  /** The work of propagation that is not yet charged to the {@link Budget}. */
  private long work;

  /** Counts memory that is held for as long as this solver, and enforces the memory bound. */
  void charge(long more) {
    bytes += more;
    Budget.hold(bytes);
  }

  /**
   * Adds a choice and returns its number.
   *
   * @param priority among choices that cannot all be true, those with a higher priority are kept
   */
  int add(long priority) {
    charge(BYTES_PER_CHOICE);
    int choice = watching.size() / 2;
    watching.add(new IntArrayList());
    watching.add(new IntArrayList());
    if (choice == value.length) {
      value = Arrays.copyOf(value, 2 * choice);
      savedPhase = Arrays.copyOf(savedPhase, 2 * choice);
      level = Arrays.copyOf(level, 2 * choice);
      reason = Arrays.copyOf(reason, 2 * choice);
      isSeen = Arrays.copyOf(isSeen, 2 * choice);
      this.priority = Arrays.copyOf(this.priority, 2 * choice);
    }
    savedPhase[choice] = true;
    this.priority[choice] = priority;
    return choice;
  }

  int size() {
    return watching.size() / 2;
  }

  /** Adds a clause: at least one of the literals must hold. */
  void require(int... literals) {
    Budget.spend(20 + 4L * literals.length);
    undo(0);
    int[] open =
        Arrays.stream(literals).distinct().filter(literal -> value(literal) != -1).toArray();
    if (Arrays.stream(open).anyMatch(literal -> value(literal) == 1)) {
      return;
    }
    if (open.length == 0) {
      isRefuted = true;
    } else if (open.length == 1) {
      assign(open[0], NONE);
      isRefuted |= propagate() != NONE;
    } else {
      watch(open);
    }
  }

  private int watch(int[] clause) {
    charge(BYTES_PER_CLAUSE + 4L * clause.length);
    clauses.add(clause);
    watching.get(clause[0]).add(clauses.size() - 1);
    watching.get(clause[1]).add(clauses.size() - 1);
    return clauses.size() - 1;
  }

  private int value(int literal) {
    return (literal & 1) == 0 ? value[literal >> 1] : -value[literal >> 1];
  }

  /** Returns whether a choice is true in the assignment that {@link #solve} found. */
  boolean isKept(int choice) {
    return value[choice] == 1;
  }

  private void assign(int literal, int because) {
    int choice = literal >> 1;
    value[choice] = (byte) ((literal & 1) == 0 ? 1 : -1);
    savedPhase[choice] = (literal & 1) == 0;
    level[choice] = depth;
    reason[choice] = because;
    trail.fill(trailSize + 1, 0);
    trail.set(trailSize++, literal);
  }

  /** Performs unit propagation, and returns the conflicting clause or {@code NONE}. */
  private int propagate() {
    while (propagated < trailSize) {
      int broken = propagate(trail.get(propagated++) ^ 1);
      if (broken != NONE) {
        return broken;
      }
    }
    return NONE;
  }

  private int propagate(int literal) {
    IntArrayList waiting = watching.get(literal);
    work += 2 + 2L * waiting.size();
    int kept = 0;
    int broken = NONE;
    for (int at = 0; at < waiting.size(); at++) {
      int number = waiting.get(at);
      if (broken != NONE || !moves(clauses.get(number), literal, number)) {
        waiting.set(kept++, number);
        int[] clause = clauses.get(number);
        if (broken == NONE && value(clause[0]) == -1) {
          broken = number;
        } else if (broken == NONE && value(clause[0]) == 0) {
          assign(clause[0], number);
        }
      }
    }
    waiting.cut(kept);
    return broken;
  }

  /**
   * Tries to move a clause's watch from a false literal to another one, which becomes its second
   * literal.
   */
  private boolean moves(int[] clause, int literal, int number) {
    if (clause[0] == literal) {
      clause[0] = clause[1];
      clause[1] = literal;
    }
    if (value(clause[0]) == 1) {
      return false;
    }
    for (int i = 2; i < clause.length; i++) {
      work++;
      if (value(clause[i]) != -1) {
        clause[1] = clause[i];
        clause[i] = literal;
        watching.get(clause[1]).add(number);
        return true;
      }
    }
    return false;
  }

  /**
   * Decides whether the clauses are satisfiable, giving up after the given total number of
   * conflicts.
   */
  Result solve(long mostConflicts) {
    undo(0);
    sort();
    while (!isRefuted) {
      int broken = propagate();
      Budget.spend(work);
      work = 0;
      if (broken == NONE) {
        if (!decide()) {
          return Result.SAT;
        }
      } else if (depth == 0) {
        isRefuted = true;
      } else if (++conflicts > mostConflicts) {
        return Result.UNKNOWN;
      } else {
        learn(broken);
      }
    }
    return Result.UNSAT;
  }

  /** The result of a satisfiability check. */
  enum Result {
    SAT,
    UNSAT,
    UNKNOWN
  }

  private void sort() {
    next = 0;
    if (sequence.length < size()) {
      work += 30L * size();
      sequence =
          IntStream.range(0, size())
              .boxed()
              .sorted(Comparator.comparingLong(choice -> -priority[choice]))
              .mapToInt(Integer::intValue)
              .toArray();
      turn = new int[size()];
      IntStream.range(0, size()).forEach(at -> turn[sequence[at]] = at);
    }
  }

  private boolean decide() {
    while (next < size() && value[sequence[next]] != 0) {
      next++;
    }
    if (next == size()) {
      return false;
    }
    int choice = sequence[next];
    levels.fill(depth + 1, 0);
    levels.set(depth++, trailSize);
    assign(savedPhase[choice] ? 2 * choice : 2 * choice + 1, NONE);
    return true;
  }

  private void undo(int to) {
    if (depth > to) {
      int size = levels.get(to);
      while (trailSize > size) {
        int choice = trail.get(--trailSize) >> 1;
        value[choice] = 0;
        next = choice < turn.length ? Math.min(next, turn[choice]) : 0;
      }
      propagated = size;
      depth = to;
    }
  }

  /**
   * Learns the clause of a conflict's first unique implication point, and backjumps accordingly.
   */
  private void learn(int broken) {
    var learned = new IntArrayList();
    learned.add(0);
    int open = 0;
    int at = trailSize;
    int literal = NONE;
    int because = broken;
    do {
      work += clauses.get(because).length;
      for (int other : clauses.get(because)) {
        int choice = other >> 1;
        if (other != literal && !isSeen[choice] && level[choice] > 0) {
          isSeen[choice] = true;
          if (level[choice] == depth) {
            open++;
          } else {
            learned.add(other);
          }
        }
      }
      do {
        literal = trail.get(--at);
      } while (!isSeen[literal >> 1]);
      isSeen[literal >> 1] = false;
      because = reason[literal >> 1];
      open--;
    } while (open > 0);
    learned.set(0, literal ^ 1);
    keep(learned.toArray());
  }

  private void keep(int[] clause) {
    int back = 0;
    for (int i = 1; i < clause.length; i++) {
      isSeen[clause[i] >> 1] = false;
      if (level[clause[i] >> 1] > back) {
        back = level[clause[i] >> 1];
        int second = clause[1];
        clause[1] = clause[i];
        clause[i] = second;
      }
    }
    undo(back);
    assign(clause[0], clause.length == 1 ? NONE : watch(clause));
  }
}
