package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.transactions.internal.Certainty;
import dev.ordeal.checkers.transactions.internal.bank.CheapestChoice.Choice;
import dev.ordeal.checkers.transactions.internal.bank.CheapestChoice.Option;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Read;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Transfer;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Checks that the final balances of a bank's accounts match the transfers in the history. Every
 * acknowledged transfer must have taken effect, and no failed transfer may have. Any subset of the
 * indeterminate transfers may have taken effect. Balances are compared by their hashes; see {@link
 * BalanceSums}.
 */
public final class Reconciliation {
  private static final long MOST_TRIES = 20_000_000;

  /** The ways in which a transfer can go wrong. */
  enum How {
    LOST("lost-transfer", "was acknowledged but had no effect"),
    REPEATED("repeated-transfer", "was applied twice"),
    ABORTED("aborted-transfer", "failed but was applied"),
    DEBIT_ONLY("fractured-commit", "was debited from %s but never credited to %s"),
    CREDIT_ONLY("fractured-commit", "was credited to %2$s but never debited from %1$s"),
    DEBIT_TWICE("repeated-transfer", "was debited from %s twice"),
    CREDIT_TWICE("repeated-transfer", "was credited to %2$s twice");

    final String anomaly;
    private final String words;

    How(String anomaly, String words) {
      this.anomaly = anomaly;
      this.words = words;
    }

    String words(Transfer transfer) {
      return words.formatted(transfer.from(), transfer.to());
    }
  }

  /** A transfer that went wrong. */
  record Deviation(Transfer transfer, How how) {
    boolean isRetry() {
      return how == How.REPEATED && transfer.isOpen();
    }
  }

  private final List<Transfer> transfers;
  private final List<Transfer> unknown;
  private final long target;
  private final long gained;
  private final boolean isStill;

  private final Read end;
  private int[] chosen = {};
  private List<Deviation> deviations = List.of();
  private boolean isExplained;

  /** Reconciles the opening balances with a read that began after all acknowledged transfers. */
  Reconciliation(Ledger ledger, Map<String, Long> opening, Read end) {
    this.end = end;
    transfers = ledger.transfers();
    unknown = transfers.stream().filter(Transfer::isOpen).toList();
    long sum = BalanceSums.of(end.balances()) - BalanceSums.of(opening);
    for (Transfer transfer : transfers) {
      sum -= transfer.isOk() ? BalanceSums.of(transfer) : 0;
    }
    target = sum;
    isStill = ledger.isStableAfter(end);
    gained = end.total() - opening.values().stream().mapToLong(Long::longValue).sum();
    explain();
  }

  /**
   * Returns whether the balances need no deviation, or too many transfers are indeterminate to
   * tell.
   */
  boolean isExplained() {
    return isExplained;
  }

  /**
   * Resolves the indeterminate transfers, if exactly one subset explains the balances. That subset
   * took effect before the final read. The others can be omitted, because all later reads returned
   * the same balances.
   */
  public void report(Certainty certainty) {
    int deadline = end.operation().completion().orElseThrow().index();
    for (int i = 0; i < chosen.length; i++) {
      Op invocation = unknown.get(i).operation().invoke();
      if (chosen[i] == 0) {
        certainty.leaveOut(invocation);
      } else {
        certainty.happened(invocation, deadline, invocation.value());
      }
    }
  }

  /**
   * Returns the unique smallest set of deviations that explains the balances, or the most likely of
   * several transfers that could have gone wrong in the same way. Returns an empty list if there is
   * no explanation or the explanations differ in kind.
   */
  List<Deviation> deviations() {
    return deviations;
  }

  private void explain() {
    List<List<Option>> items = unknown.stream().map(Reconciliation::noneOrAll).toList();
    if (!CheapestChoice.isFeasible(items)) {
      isExplained = gained == 0;
      return;
    }
    var choices = CheapestChoice.of(items);
    Choice choice = choices.reaching(target);
    isExplained = choice.cost() < Integer.MAX_VALUE;
    if (isExplained && choice.isOnly() && isStill) {
      chosen = choice.options();
    } else if (!isExplained) {
      List<Deviation> one = one(choices);
      deviations = one.isEmpty() && gained != 0 ? halves() : likeliest(one);
    }
  }

  /** Prefers an indeterminate transfer, because clients retry those. */
  private static List<Deviation> likeliest(List<Deviation> each) {
    boolean isOneKind = each.stream().map(one -> one.how().anomaly).distinct().count() == 1;
    return isOneKind
        ? each.stream()
            .min(Comparator.comparing(one -> !one.transfer().isOpen()))
            .map(List::of)
            .orElseThrow()
        : List.of();
  }

  private static List<Option> noneOrAll(Transfer transfer) {
    return List.of(new Option(0, 0), new Option(BalanceSums.of(transfer), 0));
  }

  /** Returns each single deviation that explains the balances. */
  private List<Deviation> one(CheapestChoice choices) {
    var found = new ArrayList<Deviation>();
    long tries = 0;
    for (Transfer transfer : transfers) {
      boolean fits = gained == 0 || Math.abs(gained) == transfer.amount();
      tries += fits ? 1L << (unknown.size() + 1) / 2 : 0;
      if (fits && tries < MOST_TRIES) {
        if (Deadline.current().isOver()) {
          // A transfer that was not tried might explain the balances too.
          return List.of();
        }
        for (How how : How.values()) {
          long excess = excess(transfer, how);
          if (excess != 0 && choices.reaching(target - excess).cost() < Integer.MAX_VALUE) {
            found.add(new Deviation(transfer, how));
          }
        }
      }
    }
    return found;
  }

  /**
   * Returns the effect of a deviation on the sum, or 0 if the transfer cannot deviate in that way.
   */
  private static long excess(Transfer transfer, How how) {
    if (transfer.isOpen()) {
      return how == How.REPEATED ? BalanceSums.of(transfer) : 0;
    }
    boolean ok = transfer.isOk();
    return switch (how) {
      case LOST -> ok ? -BalanceSums.of(transfer) : 0;
      case REPEATED -> ok ? BalanceSums.of(transfer) : 0;
      case ABORTED -> ok ? 0 : BalanceSums.of(transfer);
      case DEBIT_ONLY -> ok ? -BalanceSums.credit(transfer) : BalanceSums.debit(transfer);
      case CREDIT_ONLY -> ok ? -BalanceSums.debit(transfer) : BalanceSums.credit(transfer);
      case DEBIT_TWICE -> ok ? BalanceSums.debit(transfer) : 0;
      case CREDIT_TWICE -> ok ? BalanceSums.credit(transfer) : 0;
    };
  }

  /** Returns the fewest indeterminate transfers whose partial effects explain the balances. */
  private List<Deviation> halves() {
    List<List<Option>> items =
        unknown.stream()
            .map(transfer ->
                List.of(
                    new Option(0, 0),
                    new Option(BalanceSums.of(transfer), 0),
                    new Option(BalanceSums.debit(transfer), 1),
                    new Option(BalanceSums.credit(transfer), 1)))
            .toList();
    if (!CheapestChoice.isFeasible(items)) {
      return List.of();
    }
    Choice choice = CheapestChoice.of(items).reaching(target);
    var found = new ArrayList<Deviation>();
    for (int i = 0; choice.isOnly() && i < choice.options().length; i++) {
      if (choice.options()[i] > 1) {
        How how = choice.options()[i] == 2 ? How.DEBIT_ONLY : How.CREDIT_ONLY;
        found.add(new Deviation(unknown.get(i), how));
      }
    }
    return found;
  }
}
