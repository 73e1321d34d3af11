package dev.ordeal.checkers.linearizable.internal.problem;

import dev.ordeal.checkers.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Splits the input of a linearizability check by key, so that each independent object can be
 * checked on its own. A history is linearizable if and only if the subhistory of each object is
 * (Herlihy and Wing, 1990, theorem 1).
 *
 * <p>The input for each key is built on demand, because holding all of them would double the memory
 * use.
 */
public final class Keys {
  private final Problem whole;
  private final RegisterAccesses accesses;
  private final List<Object> names;

  /** The operations, by object, and where those of each object begin. */
  private final int[] operations;

  private final int[] start;

  private Keys(Problem whole, RegisterAccesses accesses, List<Object> names, int[] group) {
    this.whole = whole;
    this.accesses = accesses;
    this.names = names;
    start = new int[names.size() + 1];
    for (int one : group) {
      start[one + 1]++;
    }
    for (int key = 1; key < start.length; key++) {
      start[key] += start[key - 1];
    }
    operations = new int[group.length];
    int[] next = start.clone();
    for (int i = 0; i < group.length; i++) {
      operations[next[group[i]]++] = i;
    }
  }

  private Keys(Problem whole, Keys keys) {
    this.whole = whole;
    accesses = keys.accesses;
    names = keys.names;
    operations = keys.operations;
    start = keys.start;
  }

  /** Returns this partition for the same operations under another precedence. */
  public Keys in(Problem other) {
    return new Keys(other, this);
  }

  /** Partitions a problem by key. The result is empty if some operation has no key. */
  public static Optional<Keys> of(Problem problem, Model<?> model) {
    if (problem.size() == 0 || model.key(problem.call(0)).isEmpty()) {
      return Optional.empty();
    }
    var reading = new Reading(problem, model);
    return reading.isComplete() ? Optional.of(reading.keys()) : Optional.empty();
  }

  /** The key of each object. */
  public List<Object> names() {
    return names;
  }

  /** Returns the total number of operations. */
  public int operations() {
    return operations.length;
  }

  /** Builds the subproblem of the object with the given index in {@link #names}. */
  public Problem part(int object) {
    return whole.part(members(object), accesses);
  }

  /** Returns the operations of the object with the given index, in ascending order. */
  public int[] members(int object) {
    return Arrays.copyOfRange(operations, start[object], start[object + 1]);
  }

  /**
   * Assigns operations to keys, chunk by chunk. The operations of one key are scattered across the
   * history, so each call is fully decoded in a single visit.
   */
  private static final class Reading {
    private static final int CHUNK = 1 << 14;

    private final Problem problem;
    private final Model<?> model;
    private final RegisterAccesses accesses;

    /** Whether calls have the keyed register format, which can be decoded in place. */
    private final boolean isKeyed;

    /** The number of each operation's key; initially local to its chunk. */
    private final int[] group;

    private final List<List<Object>> namesOfChunks = new ArrayList<>();

    Reading(Problem problem, Model<?> model) {
      this.problem = problem;
      this.model = model;
      accesses = new RegisterAccesses(problem.size());
      isKeyed = model.structure().isKeyedRegister();
      group = new int[problem.size()];
      for (int from = 0; from < group.length; from += CHUNK) {
        namesOfChunks.add(new ArrayList<>());
      }
    }

    /** Reads all operations, and returns whether each has a key. */
    boolean isComplete() {
      return Parallel.range(namesOfChunks.size(), group.length).allMatch(this::read);
    }

    private boolean read(int chunk) {
      var names = new Names(CHUNK / 64, namesOfChunks.get(chunk));
      var pairs = isKeyed ? new KeyedLongReader(problem, accesses) : null;
      for (int i = chunk * CHUNK; i < end(chunk); i++) {
        if (pairs != null && pairs.read(i)) {
          group[i] = names.number(pairs.key());
          continue;
        }
        var call = problem.call(i);
        var key = model.key(call);
        if (key.isEmpty()) {
          return false;
        }
        group[i] = names.number(key.get());
        if (!accesses.isForeign()) {
          accesses.set(i, model.role(call), problem.isOptional(i));
        }
      }
      return true;
    }

    private int end(int chunk) {
      return Math.min(group.length, (chunk + 1) * CHUNK);
    }

    Keys keys() {
      var all = new ArrayList<Object>();
      var names = new Names(1, all);
      int[][] renamed = new int[namesOfChunks.size()][];
      for (int chunk = 0; chunk < renamed.length; chunk++) {
        renamed[chunk] = namesOfChunks.get(chunk).stream().mapToInt(names::number).toArray();
      }
      Parallel.range(renamed.length, group.length).forEach(i -> rename(i, renamed[i]));
      return new Keys(problem, accesses, List.copyOf(all), group);
    }

    private void rename(int chunk, int[] renamed) {
      for (int i = chunk * CHUNK; i < end(chunk); i++) {
        group[i] = renamed[group[i]];
      }
    }
  }

  /** Numbers and stores keys in order of first appearance. */
  private static final class Names {
    private final ValueNumbers numbers;
    private final List<Object> names;

    Names(int expected, List<Object> names) {
      numbers = new ValueNumbers(expected);
      this.names = names;
    }

    int number(Object key) {
      int number = numbers.of(key);
      if (number == names.size()) {
        names.add(key);
      }
      return number;
    }

    /** Returns the number of a long key, without boxing if the key is already known. */
    int number(long key) {
      int number = numbers.of(key);
      if (number == names.size()) {
        names.add(key);
      }
      return number;
    }
  }
}
