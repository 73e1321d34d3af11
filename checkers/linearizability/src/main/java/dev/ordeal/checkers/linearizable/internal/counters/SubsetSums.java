package dev.ordeal.checkers.linearizable.internal.counters;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Structure;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Refuted;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Undecided;
import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Phrases;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Finds a linearization of a counter or bank history by solving subset sum problems, even if many
 * updates are indeterminate.
 *
 * <p>A general search would try every set of operations that may have taken effect before a read.
 * But the read reveals the sum of that set, which {@link ReadOrder} uses. That search is
 * incomplete. If it fails, the result is undecided, unless a read shows that transfers changed the
 * total balance.
 *
 * @param budgetSteps the budget of the general search, which scales the work for one read
 */
public record SubsetSums(Deadline deadline, long budgetSteps) implements Algorithm {
  private static final long LEAST_WORK = 20_000_000;

  /** This leaves time for the general search, which can also prove a violation. */
  private static final long MOST_WORK = 400_000_000;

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
        : search(problem, order, model, amounts);
  }

  private Decision search(Problem problem, Intervals order, Model<?> model, Amounts amounts) {
    long work = Math.max(LEAST_WORK, Math.min(MOST_WORK, budgetSteps));
    return wrongTotal(problem, order, amounts)
        .or(() ->
            new ReadOrder<>(problem, order, model, amounts, deadline)
                .find(work)
                .map(found -> new Ordered(found, problem.size())))
        .orElseGet(() ->
            new Undecided(
                "the subset-sums algorithm cannot decide: it found no subset of the pending"
                    + " operations that adds up to the result of a read",
                problem.size()));
  }

  /** Refutes a read with a wrong total, if all updates are transfers. */
  private static Optional<Decision> wrongTotal(Problem problem, Intervals order, Amounts amounts) {
    OptionalInt opening = amounts.opening();
    if (opening.isEmpty()) {
      return Optional.empty();
    }
    int open = opening.getAsInt();
    Set<String> accounts = amounts.names();
    for (int read = 0; read < problem.size(); read++) {
      if (amounts.isRead(read)
          && order.precedes(open, read)
          && amounts.total(read) != amounts.total(open)
          && amounts.result(read).keySet().containsAll(accounts)) {
        String because =
            "%s reads a total of %d, but %d was deposited and transfers cannot change the total"
                .formatted(
                    new Phrases(problem).process(read), amounts.total(read), amounts.total(open));
        return Optional.of(new Refuted("wrong-total", because, new int[] {open, read}, true, read));
      }
    }
    return Optional.empty();
  }
}
