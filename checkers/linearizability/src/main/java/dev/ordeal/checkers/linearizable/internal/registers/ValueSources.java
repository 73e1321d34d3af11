package dev.ordeal.checkers.linearizable.internal.registers;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Phrases;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.problem.ValueNumbers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Detects register violations without a search, by finding an observed value that no operation can
 * have produced. It also applies when values are written repeatedly or by compare-and-set.
 *
 * <p>A read or compare-and-set <em>finds</em> a value in the register. Some <em>source</em> must
 * have stored that value earlier, so the source began before the finder ended. If an operation that
 * ended before the finder began shows another value in the register, the source must come after
 * that operation, so it did not end before that operation began. A compare-and-set counts as a
 * source only once the value that it expects has a source.
 *
 * <p>A single pass over the events tracks, for each value, the source that ends last. Among the
 * completed operations, it tracks the last two to begin that left different values; at least one of
 * them left a value other than the finder's. This adapts the zones of Gibbons and Korach (1997,
 * section 3), which require each value to be written only once.
 *
 * <p>These conditions are necessary but not sufficient, so a history that passes them is undecided.
 */
public final class ValueSources implements Algorithm {
  private static final int NO_OPERATION = -1;
  private static final int INITIALLY = -2;

  @Override
  public String name() {
    return "value-sources";
  }

  @Override
  public Decision decide(Problem problem, Intervals order, Model<?> model) {
    if (!(model.structure() instanceof Structure.Register register)) {
      return new Undecided("a " + model.name() + " is not a register", 0);
    }
    var pass = new Pass<>(problem, order, model);
    return pass.reads()
        ? pass.decide(register.initial())
        : new Undecided(
            "the algorithm for registers does not apply: an operation is not a read, a write or a"
                + " cas",
            0);
  }

  private static final class Pass<S> {
    private final Problem problem;
    private final Intervals order;
    private final Model<S> model;
    private final ValueNumbers numbers;

    /**
     * Per operation the value that it finds, and the one that it leaves; or {@link #NO_OPERATION}.
     */
    private final int[] finds;

    private final int[] leaves;
    private final @Nullable Object[] found;
    private final @Nullable Object[] left;

    /** Per value the source that ends last. */
    private int[] source = {};

    /**
     * For each value, the invoked compare-and-set operations that expect it and wait for a source.
     */
    private List<Deque<Integer>> waiting = List.of();

    /**
     * Among the completed operations, the last to begin, and the last to begin that left a
     * different value.
     */
    private int last = NO_OPERATION;

    private int other = NO_OPERATION;

    Pass(Problem problem, Intervals order, Model<S> model) {
      this.problem = problem;
      this.model = model;
      this.order = order;
      numbers = new ValueNumbers(problem.size() / 2);
      finds = new int[problem.size()];
      leaves = new int[problem.size()];
      found = new Object[problem.size()];
      left = new Object[problem.size()];
    }

    /** Decodes all operations, and returns whether all of them are supported. */
    boolean reads() {
      Arrays.fill(finds, NO_OPERATION);
      Arrays.fill(leaves, NO_OPERATION);
      for (int i = 0; i < finds.length; i++) {
        Role role = model.role(problem.call(i));
        if (role instanceof Role.Write write) {
          leave(i, write.value());
        } else if (role instanceof Role.CompareAndSet swap) {
          find(i, swap.from());
          leave(i, swap.to());
        } else if (role instanceof Role.Read read && !order.isOptional(i)) {
          find(i, read.value());
          leave(i, read.value());
        } else if (!(role instanceof Role.Read) && !model.isPure(problem.call(i))) {
          return false;
        }
      }
      return true;
    }

    private void find(int operation, @Nullable Object value) {
      finds[operation] = numbers.of(value);
      found[operation] = value;
    }

    private void leave(int operation, @Nullable Object value) {
      leaves[operation] = numbers.of(value);
      left[operation] = value;
    }

    Decision decide(@Nullable Object initial) {
      int atFirst = numbers.of(initial);
      source = new int[numbers.size()];
      Arrays.fill(source, NO_OPERATION);
      waiting = new ArrayList<>();
      IntStream.range(0, source.length).forEach(value -> waiting.add(new ArrayDeque<>(0)));
      source[atFirst] = INITIALLY;
      // For each operation, the latest one that had left a different value when it began.
      int[] before = new int[finds.length];
      for (int event : order.events()) {
        int operation = event >> 1;
        if (event >= 0 && (event & 1) == 0) {
          before[operation] = leftAnother(finds[operation]);
          begin(operation);
        } else if (event >= 0 && finds[operation] >= 0 && isUnexplained(operation, before)) {
          return refuted(operation, before[operation]);
        } else if (event >= 0) {
          end(operation);
        }
      }
      return new Undecided(
          "some write explains each value that was read, but that alone does not prove"
              + " linearizability",
          finds.length);
    }

    /** Returns the last operation to begin among those that left a different value. */
    private int leftAnother(int value) {
      return value < 0 || last < 0 || leaves[last] != value ? last : other;
    }

    private void begin(int operation) {
      if (leaves[operation] < 0 || leaves[operation] == finds[operation]) {
        return;
      }
      if (finds[operation] >= 0 && source[finds[operation]] == NO_OPERATION) {
        waiting.get(finds[operation]).add(operation);
        return;
      }
      var brought = new ArrayDeque<Integer>();
      brought.add(operation);
      while (!brought.isEmpty()) {
        int one = brought.remove();
        int value = leaves[one];
        if (end(source[value], -1) < order.end()[one]) {
          source[value] = one;
        }
        brought.addAll(waiting.get(value));
        waiting.get(value).clear();
      }
    }

    private int end(int operation, int otherwise) {
      return operation < 0 ? otherwise : order.end()[operation];
    }

    private boolean isUnexplained(int operation, int[] before) {
      int from = source[finds[operation]];
      int another = before[operation];
      return from == NO_OPERATION || another >= 0 && end(from, -1) < order.begin()[another];
    }

    private void end(int operation) {
      if (leaves[operation] < 0) {
        return;
      }
      if (last < 0 || order.begin()[operation] > order.begin()[last]) {
        other = last >= 0 && leaves[last] != leaves[operation] ? last : other;
        last = operation;
      } else if (leaves[operation] != leaves[last]
          && (other < 0 || order.begin()[operation] > order.begin()[other])) {
        other = operation;
      }
    }

    private Refuted refuted(int finder, int another) {
      int from = source[finds[finder]];
      int later = from == NO_OPERATION ? firstSource(finder) : NO_OPERATION;
      if (from == NO_OPERATION && later == NO_OPERATION) {
        String because = found(finder, new Phrases(problem)) + ", which was never written";
        return refuted("thin-air-read", because, finder);
      }
      if (from == NO_OPERATION) {
        var phrases = new Phrases(problem).apart(finder, later);
        String because =
            "%s, before %s began to write it at %s"
                .formatted(found(finder, phrases), phrases.process(later), phrases.begin(later));
        return refuted("read-before-write", because, finder, later);
      }
      int[] before = IntStream.of(from, another).filter(one -> one >= 0).distinct().toArray();
      int[] few = IntStream.concat(IntStream.of(finder), IntStream.of(before)).toArray();
      var phrases = new Phrases(problem).apart(few);
      String because =
          "%s, although the register held %s during %s and %s was not written after that"
              .formatted(
                  found(finder, phrases), left[another], phrases.operation(another), found[finder]);
      var rule = phrases.rule(model, before, finder, new Illegal<>("stale-read", because));
      boolean isSameReason = rule.because().equals(because);
      String description =
          isSameReason ? because : phrases.unexplained(rule, problem.completion(finder));
      return refuted(
          rule.name(),
          description,
          finder,
          IntStream.concat(IntStream.of(before), lastWrite(another, from)).toArray());
    }

    /** Returns a write, if any, that justifies a read and may follow a given operation. */
    private IntStream lastWrite(int finder, int after) {
      if (finds[finder] != leaves[finder]) {
        return IntStream.empty();
      }
      return IntStream.range(0, finds.length)
          .filter(one -> finds[one] < 0 && leaves[one] == finds[finder])
          .filter(one -> !order.precedes(finder, one) && (after < 0 || !order.precedes(one, after)))
          .max()
          .stream();
    }

    /**
     * Returns the first operation that stores the finder's value but begins after the finder ended.
     */
    private int firstSource(int finder) {
      return IntStream.range(0, finds.length)
          .filter(one -> leaves[one] == finds[finder] && order.precedes(finder, one))
          .findFirst()
          .orElse(NO_OPERATION);
    }

    private String found(int finder, Phrases phrases) {
      return "%s %s %s at %s"
          .formatted(
              phrases.process(finder),
              leaves[finder] == finds[finder] ? "read" : "swapped",
              found[finder],
              phrases.end(finder));
    }

    private Refuted refuted(String name, String because, int finder, int... others) {
      int[] all =
          IntStream.concat(IntStream.of(finder), IntStream.of(others))
              .sorted()
              .distinct()
              .toArray();
      return new Refuted(name, because, all, false, finder, Decision.Prefix.EMPTY, finds.length);
    }
  }
}
