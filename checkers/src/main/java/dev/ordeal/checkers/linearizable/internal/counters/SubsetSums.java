package dev.ordeal.checkers.linearizable.internal.counters;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.internal.Subsets;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Phrases;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds a linearization of a counter or bank history by solving subset sum problems, even if many
 * updates are indeterminate.
 *
 * <p>A search would have to try every set of operations that may have taken effect before a read.
 * But the read reveals the sum of that set, and {@link Subsets} finds the few addends that produce
 * it. An operation is appended to the linearization when it completes, or earlier if a read needs
 * it. The order therefore respects real time, and each step is validated by the model.
 *
 * <p>This is a heuristic, because it picks one set where several may fit. If it fails, the result
 * is undecided, unless a read shows that transfers changed the total balance.
 */
public final class SubsetSums implements Algorithm {

  @Override
  public String name() {
    return "subset-sums";
  }

  @Override
  public Decision decide(Problem problem, Intervals order, Model<?> model) {
    if (!(model.structure() instanceof Structure.Accounts
        || model.structure() instanceof Structure.Counter)) {
      return new Undecided(
          "a "
              + model.name()
              + " is neither a counter nor a set of accounts, so the subset-sums algorithm does not"
              + " apply",
          0);
    }
    var amounts = Amounts.of(problem, model);
    return amounts.isForeign()
        ? new Undecided(
            "the subset-sums algorithm does not apply: an operation does not add to, set or read a"
                + " counter or a balance",
            0)
        : new Books<>(problem, order, model, amounts).decide();
  }

  private static final class Books<S> {
    private final Problem problem;
    private final Intervals order;
    private final Model<S> model;
    private final Amounts amounts;

    /** The invoked operations that are not yet placed: reads, and all others. */
    private final Set<Integer> reads = new LinkedHashSet<>();

    private final Set<Integer> open = new LinkedHashSet<>();

    private S state;
    private Map<String, Long> held = new HashMap<>();
    private final List<Integer> placed = new ArrayList<>();

    Books(Problem problem, Intervals order, Model<S> model, Amounts amounts) {
      this.problem = problem;
      this.order = order;
      this.model = model;
      this.amounts = amounts;
      state = model.initial();
      amounts.initial().forEach(held::put);
    }

    Decision decide() {
      for (int event : order.events()) {
        int operation = event >> 1;
        if (event >= 0 && (event & 1) == 0) {
          (amounts.isRead(operation) ? reads : open).add(operation);
          placeReads();
        } else if (reads.contains(operation) && !explain(operation)) {
          return refuted(operation);
        } else if (open.contains(operation) && !end(operation)) {
          return new Undecided(
              "the subset-sums algorithm cannot decide: it found no subset of the pending"
                  + " operations that makes a completed operation legal",
              placed.size());
        }
      }
      return new Ordered(placed.stream().mapToInt(i -> i).toArray(), problem.size());
    }

    /** Places a completing operation, after the pending reads that do not reflect it. */
    private boolean end(int operation) {
      for (int read : List.copyOf(reads)) {
        List<Integer> needed = needed(read);
        if (!needed.isEmpty() && !needed.contains(operation) && place(needed)) {
          placeReads();
        }
      }
      return !open.contains(operation) || place(List.of(operation));
    }

    private boolean explain(int read) {
      return place(needed(read)) && !reads.contains(read);
    }

    /**
     * Returns a few pending operations that produce the read's result, or an empty list if there
     * are none.
     */
    private List<Integer> needed(int read) {
      long missing = amounts.missing(read, held);
      var latest = new ArrayList<>(open);
      Collections.reverse(latest);
      long[] sums = latest.stream().mapToLong(one -> amounts.sum(one, read)).toArray();
      long set = Subsets.reaching(missing, sums);
      return set == Subsets.NONE
          ? List.of()
          : IntStream.range(0, Math.min(latest.size(), Subsets.MOST))
              .filter(i -> (set >>> i & 1) != 0)
              .mapToObj(latest::get)
              .toList();
    }

    /** Places the given pending operations in a legal order: either all of them or none. */
    private boolean place(List<Integer> some) {
      S reached = state;
      var left = new ArrayList<>(some);
      var legal = new ArrayList<Integer>();
      for (boolean goesOn = true; goesOn && !left.isEmpty(); ) {
        goesOn = false;
        for (int one : List.copyOf(left)) {
          if (model.step(reached, problem.call(one)) instanceof To<S> to) {
            reached = to.state();
            legal.add(one);
            left.remove((Integer) one);
            goesOn = true;
          }
        }
      }
      if (!left.isEmpty() || some.isEmpty()) {
        return false;
      }
      state = reached;
      legal.forEach(one -> amounts.addTo(held, one));
      placed.addAll(legal);
      legal.forEach(open::remove);
      placeReads();
      return true;
    }

    /** Places all reads that are legal now, which is safe because they do not change the state. */
    private void placeReads() {
      for (int read : List.copyOf(reads)) {
        if (model.step(state, problem.call(read)) instanceof To<S>) {
          placed.add(read);
          reads.remove(read);
        }
      }
    }

    /**
     * Refutes a read with a wrong total if all updates are transfers; otherwise the result is
     * undecided.
     */
    private Decision refuted(int read) {
      OptionalInt opening = amounts.opening(read, order);
      if (opening.isPresent() && amounts.total(opening.getAsInt()) != amounts.total(read)) {
        var phrases = new Phrases(problem);
        String because =
            ("%s reads a total of %d, but %d was deposited and transfers cannot change the total")
                .formatted(
                    phrases.process(read), amounts.total(read), amounts.total(opening.getAsInt()));
        int[] both = {opening.getAsInt(), read};
        return new Refuted("wrong-total", because, both, true, placed.size());
      }
      return new Undecided(
          "the subset-sums algorithm cannot decide: it found no subset of the pending operations"
              + " that adds up to the result of a read",
          placed.size());
    }
  }
}
