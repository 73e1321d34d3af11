package dev.ordeal.checkers.linearizable.internal.growonly;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Role;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.algorithm.PendingOperations;
import dev.ordeal.checkers.linearizable.internal.algorithm.RankSet;
import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Phrases;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides linearizability of grow-only sets by ordering the results of their reads by inclusion.
 *
 * <p>Of any two reads, one must contain the other, so reads are ordered by size, with equal reads
 * adjacent. Some add of an element comes before the first read that contains it, and every add of
 * it comes after the last read that lacks it. The earliest invoked add of an element can be assumed
 * to take effect first: in any linearization it can be moved directly before the add that does,
 * because it began earlier. This leaves a single candidate order, with the unobserved adds last. It
 * is unique up to the order of adds between the same two reads and the order of equal reads, where
 * invocation order is as good as any. {@code EarliestPoints} then checks whether the candidate
 * respects real time.
 *
 * <p>A repeated add of an element may take effect at any point after the first add. It is placed as
 * early as its invocation allows, before the first operation that begins later, where it delays
 * nothing.
 *
 * <p>An indeterminate add is omitted unless it is the first add of an element that was read.
 */
public final class ReadChain implements Algorithm {

  @Override
  public String name() {
    return "read-chain";
  }

  @Override
  public Decision decide(Problem problem, Intervals order, Model<?> model) {
    return new Run(problem, order).decide(model);
  }

  /** The state of one run of the algorithm. */
  private static final class Run {
    private static final int NONE = -1;

    private final Problem problem;
    private final Intervals order;
    private final Phrases phrases;
    private final Map<@Nullable Object, Integer> numbers;

    /** Per add the number of its element, and the next add of the same one. */
    private final int[] element;

    private final int[] nextAdd;

    /** Per element its first add. */
    private final int[] firstAdd;

    /** For each element, the index of the smallest distinct read result that contains it. */
    private final int[] readBy;

    /**
     * For each read, the index of its result among the distinct results; {@link #NONE} for an add.
     */
    private final int[] result;

    /** The number of distinct read results, and one read for each. */
    private int results;

    private final int[] readOf;
    private long steps;

    Run(Problem problem, Intervals order) {
      this.problem = problem;
      this.order = order;
      this.phrases = new Phrases(problem);
      this.numbers = new HashMap<>(2 * order.size());
      this.element = new int[order.size()];
      this.nextAdd = new int[order.size()];
      this.firstAdd = new int[order.size()];
      this.readBy = new int[order.size()];
      this.result = new int[order.size()];
      this.readOf = new int[order.size()];
    }

    Decision decide(Model<?> model) {
      int[] lastAdd = new int[order.size()];
      var lists = new List<?>[order.size()];
      for (int i = 0; i < lists.length; i++) {
        Role role = model.role(problem.call(i));
        result[i] = NONE;
        nextAdd[i] = NONE;
        if (role instanceof Role.Put put) {
          int fresh = numbers.size();
          Integer known = numbers.putIfAbsent(put.value(), fresh);
          element[i] = known == null ? fresh : known;
          if (known == null) {
            firstAdd[fresh] = i;
          } else {
            nextAdd[lastAdd[known]] = i;
          }
          lastAdd[element[i]] = i;
        } else if (!(role instanceof Role.Read read) || order.isOptional(i)) {
          return new Undecided(
              "the algorithm for grow-only sets does not apply: an operation is neither an add nor"
                  + " a completed read",
              i);
        } else if (read.value() instanceof List<?> list) {
          lists[i] = list;
        } else {
          return refuted("nonlinearizable", phrases.operation(i) + " does not return a list", i);
        }
      }
      steps = lists.length;
      return chained(lists).<Decision>map(refuted -> refuted).orElseGet(this::inOrderOfResults);
    }

    /** Sorts the reads by size, and returns a refutation if they do not form a chain. */
    private Optional<Refuted> chained(List<?>[] lists) {
      Arrays.fill(readBy, Integer.MAX_VALUE);
      int[] bySize =
          IntStream.range(0, lists.length)
              .filter(i -> lists[i] != null)
              .boxed()
              .sorted(Comparator.comparingInt(i -> lists[i].size()))
              .mapToInt(Integer::intValue)
              .toArray();
      // For each element, the 1-based index of the last read that contains it.
      int[] lastRead = new int[lists.length];
      for (int i = 0; i < bySize.length; i++) {
        int read = bySize[i];
        int before = i == 0 ? NONE : bySize[i - 1];
        int common = 0;
        int[] has = new int[lists[read].size()];
        for (int at = 0; at < has.length; at++) {
          Integer number = numbers.get(lists[read].get(at));
          if (number == null || lastRead[number] == i + 1) {
            return Optional.of(unexpected(read, lists[read].get(at), number == null));
          }
          has[at] = number;
          common += i > 0 && lastRead[number] == i ? 1 : 0;
          lastRead[number] = i + 1;
        }
        steps += has.length;
        if (before != NONE && common < lists[before].size()) {
          return Optional.of(fork(before, read));
        }
        if (before == NONE || has.length > lists[before].size()) {
          readOf[results++] = read;
        }
        result[read] = results - 1;
        for (int number : has) {
          readBy[number] = Math.min(readBy[number], results - 1);
        }
      }
      return Optional.empty();
    }

    private Refuted unexpected(int read, @Nullable Object what, boolean isUnknown) {
      return isUnknown
          ? refuted(
              "unexpected-element",
              phrases.operation(read) + " contains " + what + ", which was never added",
              read)
          : refuted(
              "duplicate-element", phrases.operation(read) + " contains " + what + " twice", read);
    }

    private Refuted fork(int first, int second) {
      String because =
          "%s and %s each lack an element that the other contains, so neither can come first"
              .formatted(phrases.operation(first), phrases.operation(second));
      return refuted("long-fork", because, first, second);
    }

    private Decision inOrderOfResults() {
      int[] place = new int[order.size()];
      Arrays.fill(place, NONE);
      for (int i = 0; i < place.length; i++) {
        if (result[i] != NONE) {
          place[i] = 2 * result[i] + 1;
        } else if (isFirst(i)) {
          place[i] = 2 * readBy[element[i]];
        } else if (readBy[element[i]] == Integer.MAX_VALUE && !order.isOptional(i)) {
          place[i] = 2 * results;
        }
      }
      return new Placement(place).decide();
    }

    /** Whether an add is the first of an element that was read. */
    private boolean isFirst(int add) {
      return readBy[element[add]] != Integer.MAX_VALUE && firstAdd[element[add]] == add;
    }

    private Refuted refuted(String name, String because, int... operations) {
      int[] some = IntStream.of(operations).sorted().distinct().toArray();
      return new Refuted(name, because, some, steps);
    }

    /** Places operations at their earliest points, in the order of their places in the chain. */
    private final class Placement {
      private final int[] place;
      private final int[] operationAt = PendingOperations.operationAt(order);
      private final RankSet again = new RankSet(operationAt.length);
      private final int[] found = new int[order.size()];
      private int size;
      private int latest = NONE;
      private int begin = NONE;

      Placement(int[] place) {
        this.place = place;
      }

      Decision decide() {
        for (int operation : inOrder()) {
          int blocked = addAgain(Math.max(begin, order.begin()[operation]));
          blocked = blocked == NONE && !fits(operation) ? operation : blocked;
          if (blocked != NONE) {
            return tooLate(blocked);
          }
          if (result[operation] == NONE && isFirst(operation)) {
            awaitOthers(operation);
          }
        }
        int blocked = addAgain(Intervals.NEVER);
        return blocked == NONE
            ? new Ordered(Arrays.copyOf(found, size), steps + size)
            : tooLate(blocked);
      }

      private int[] inOrder() {
        int[] from = new int[2 * results + 2];
        for (int at : place) {
          from[at + 1] += at == NONE ? 0 : 1;
        }
        for (int at = 1; at < from.length; at++) {
          from[at] += from[at - 1];
        }
        int[] sequence = new int[from[from.length - 1]];
        for (int i = 0; i < place.length; i++) {
          if (place[i] != NONE) {
            sequence[from[place[i]]++] = i;
          }
        }
        return sequence;
      }

      private void awaitOthers(int first) {
        for (int add = nextAdd[first]; add != NONE; add = nextAdd[add]) {
          if (!order.isOptional(add)) {
            again.add(order.begin()[add]);
          }
        }
      }

      /**
       * Places the repeated adds that began before a rank. Returns one that ended too early to be
       * placed, or {@code NONE}.
       */
      private int addAgain(int before) {
        for (int rank = again.first(); rank != RankSet.NONE; rank = again.first()) {
          if (rank >= before) {
            return NONE;
          }
          again.remove(rank);
          if (!fits(operationAt[rank])) {
            return operationAt[rank];
          }
        }
        return NONE;
      }

      private boolean fits(int operation) {
        if (order.end()[operation] < begin) {
          return false;
        }
        if (order.begin()[operation] > begin) {
          begin = order.begin()[operation];
          latest = operation;
        }
        found[size++] = operation;
        return true;
      }

      private Refuted tooLate(int blocked) {
        Phrases times = phrases.apart(blocked, latest);
        String what =
            "%s ended before %s began".formatted(times.operation(blocked), times.operation(latest));
        if (result[blocked] != NONE && result[latest] == NONE) {
          return refuted(
              "unexpected-element",
              what + ", but contains the element that the latter added",
              blocked,
              latest);
        }
        if (result[latest] != NONE) {
          return refuted(
              "stale-read",
              what + ", but is not reflected in the latter's result",
              blocked,
              latest);
        }
        int read = readOf[readBy[element[latest]]];
        String because = what + ", but only the latter is reflected in " + phrases.operation(read);
        return refuted("stale-read", because, blocked, latest, read);
      }
    }
  }
}
