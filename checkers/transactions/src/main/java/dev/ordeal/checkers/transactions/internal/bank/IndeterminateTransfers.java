package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.internal.FlowSubsets;
import dev.ordeal.checkers.transactions.internal.bank.CheapestChoice.Option;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Transfer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether some subset of the indeterminate transfers changes the balances by given amounts.
 * This is a subset sum problem: it is solved by meet in the middle for up to 36 transfers, and by
 * {@link FlowSubsets} for more.
 */
final class IndeterminateTransfers {
  /** The work of one search. The final phase searches too, and has no deadline. */
  private static final long WORK = 100_000_000;

  /** With a deadline, some time must remain for the isolation check. */
  private static final long WORK_WITH_DEADLINE = 10 * WORK;

  private final List<Transfer> transfers;
  private final Optional<CheapestChoice> exact;

  IndeterminateTransfers(List<Transfer> transfers) {
    this.transfers = transfers;
    exact =
        Optional.of(options(transfers)).filter(CheapestChoice::isFeasible).map(CheapestChoice::of);
  }

  /** Returns the two options of each transfer: it had no effect, or it committed. */
  static List<List<Option>> options(List<Transfer> transfers) {
    return transfers.stream()
        .map(one -> List.of(new Option(0, 0), new Option(BalanceSums.of(one), 0)))
        .toList();
  }

  /** Returns whether there are so many that almost any balances have an explanation. */
  boolean areMany() {
    return exact.isEmpty();
  }

  int size() {
    return transfers.size();
  }

  /** Returns whether a subset explains these changes by account; empty if the search gave up. */
  Optional<Boolean> explain(Map<String, Long> changes) {
    if (!isInRange(changes)) {
      return Optional.of(false);
    }
    if (exact.isPresent()) {
      return Optional.of(reaches(exact.get(), changes));
    }

    long work = Deadline.current() == Deadline.NONE ? WORK : WORK_WITH_DEADLINE;
    var result = FlowSubsets.find(transfers.stream().map(Transfer::move).toList(), changes, work);
    return result.isDecided() ? Optional.of(result.subset().isPresent()) : Optional.empty();
  }

  private static boolean reaches(CheapestChoice choices, Map<String, Long> changes) {
    return choices.reaching(BalanceSums.of(changes)).cost() < Integer.MAX_VALUE;
  }

  private boolean isInRange(Map<String, Long> changes) {
    var least = new HashMap<String, Long>();
    var most = new HashMap<String, Long>();
    for (Transfer transfer : transfers) {
      least.merge(transfer.from(), -transfer.amount(), Long::sum);
      most.merge(transfer.to(), transfer.amount(), Long::sum);
    }
    return changes.values().stream().mapToLong(Long::longValue).sum() == 0
        && changes.entrySet().stream()
            .allMatch(change ->
                least.getOrDefault(change.getKey(), 0L) <= change.getValue()
                    && change.getValue() <= most.getOrDefault(change.getKey(), 0L));
  }

  /** Removes from the changes what moving this amount along a transfer accounts for. */
  static void subtract(Map<String, Long> changes, Transfer transfer, long amount) {
    changes.merge(transfer.from(), amount, Long::sum);
    changes.merge(transfer.to(), -amount, Long::sum);
  }
}
