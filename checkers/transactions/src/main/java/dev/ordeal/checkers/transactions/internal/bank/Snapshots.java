package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.bank.CheapestChoice.Choice;
import dev.ordeal.checkers.transactions.internal.bank.CheapestChoice.Option;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Read;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Transfer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Infers, from each read of all account balances in a bank history, which transfers had taken
 * effect at that point.
 *
 * <p>A read must include all transfers that were acknowledged before it began, and none that failed
 * or began after it ended. Only concurrent and indeterminate transfers are undetermined. There are
 * usually so few of them that exactly one subset explains the read ({@link CheapestChoice}).
 */
final class Snapshots {
  /** Reads with more undetermined transfers are left to {@link ReadPairs}. */
  private static final int FEW = 20;

  private final Deadline deadline = Deadline.current();
  private final Ledger ledger;
  private final long opening;
  private final List<Read> reads;

  /**
   * A read without an explanation, and the acknowledged transfers that it appears to miss.
   *
   * @param shown a transfer that the read includes, although it began after a missing one was
   *     acknowledged
   */
  record Unexplained(Read read, List<Transfer> missing, Optional<Transfer> shown) {}

  Snapshots(Ledger ledger, Map<String, Long> opening) {
    this.ledger = ledger;
    this.opening = BalanceSums.of(opening);
    this.reads =
        ledger.reads().stream()
            .filter(ledger::isAfterOpening)
            .sorted(Comparator.comparingInt(Read::completion))
            .toList();
  }

  /**
   * Returns a read that no subset of the undetermined transfers explains, or whose only explanation
   * includes a later transfer without an earlier one. Reads with too many undetermined transfers
   * are skipped, and so are all reads after the deadline. The result is definite, because different
   * sums imply different balances.
   */
  Optional<Unexplained> unexplained() {
    var seen = new IdentityHashMap<Transfer, Read>();
    for (Read read : reads) {
      if (deadline.isOver()) {
        break;
      }
      List<Transfer> open = stillOpen(read, seen);
      if (open.size() <= FEW) {
        long left = left(read, seen);
        Choice choice = reaching(open.stream().map(Snapshots::happenedOrNot).toList(), left);
        if (choice.cost() == Integer.MAX_VALUE) {
          return Optional.of(new Unexplained(read, missing(read, open, left), Optional.empty()));
        }
        if (choice.isOnly()) {
          Optional<Unexplained> reversed = reversed(read, open, choice);
          if (reversed.isPresent()) {
            return reversed;
          }
          chosen(open, choice, true).forEach(transfer -> seen.putIfAbsent(transfer, read));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * A read that includes a transfer must include all that were acknowledged before that one began.
   */
  private static Optional<Unexplained> reversed(Read read, List<Transfer> open, Choice choice) {
    List<Transfer> shown = chosen(open, choice, true);
    for (Transfer missing : chosen(open, choice, false)) {
      var later =
          shown.stream()
              .filter(one -> missing.isOk() && Txn.precede(missing.operation(), one.operation()))
              .findFirst();
      if (later.isPresent()) {
        return Optional.of(new Unexplained(read, List.of(missing), later));
      }
    }
    return Optional.empty();
  }

  /** Returns the transfers that took effect according to a choice, or those that did not. */
  private static List<Transfer> chosen(List<Transfer> open, Choice choice, boolean happened) {
    return IntStream.range(0, open.size())
        .filter(i -> choice.options()[i] > 0 == happened)
        .mapToObj(open::get)
        .toList();
  }

  /** Returns the sum of a read, minus the opening and all transfers known to precede the read. */
  private long left(Read read, Map<Transfer, Read> seen) {
    long left = BalanceSums.of(read.balances()) - opening;
    for (Transfer transfer : ledger.transfers()) {
      left -= isKnownBefore(transfer, read, seen) ? BalanceSums.of(transfer) : 0;
    }
    return left;
  }

  private List<Transfer> stillOpen(Read read, Map<Transfer, Read> seen) {
    return open(read).stream().filter(one -> !isKnownBefore(one, read, seen)).toList();
  }

  /** Returns the fewest recently acknowledged transfers whose absence explains the read. */
  private List<Transfer> missing(Read read, List<Transfer> open, long left) {
    var last =
        ledger.transfers().stream()
            .filter(transfer -> isBefore(transfer, read))
            .sorted(Comparator.comparingInt(Transfer::completion).reversed())
            .limit(FEW - open.size())
            .toList();
    var items = new ArrayList<List<Option>>();
    last.forEach(one -> items.add(List.of(new Option(0, 0), new Option(-BalanceSums.of(one), 1))));
    open.forEach(one -> items.add(happenedOrNot(one)));
    Choice choice = reaching(items, left);
    var missing = new ArrayList<Transfer>();
    for (int i = 0; i < last.size() && choice.cost() < Integer.MAX_VALUE; i++) {
      if (choice.options()[i] > 0) {
        missing.add(last.get(i));
      }
    }
    return missing;
  }

  /** Returns whether a transfer was acknowledged before a read, or observed by an earlier read. */
  private static boolean isKnownBefore(Transfer transfer, Read read, Map<Transfer, Read> seen) {
    Read first = seen.get(transfer);
    return isBefore(transfer, read)
        || first != null && Txn.precede(first.operation(), read.operation());
  }

  private static boolean isBefore(Transfer transfer, Read read) {
    return transfer.isOk() && Txn.precede(transfer.operation(), read.operation());
  }

  /** Returns the transfers that a read may or may not include, the latest first. */
  private List<Transfer> open(Read read) {
    return ledger.transfers().stream()
        .filter(transfer -> transfer.isOk() || transfer.isOpen())
        .filter(transfer -> !isBefore(transfer, read))
        .filter(transfer -> !Txn.precede(read.operation(), transfer.operation()))
        .sorted(Comparator.comparingInt(Transfer::begin).reversed())
        .toList();
  }

  private static List<Option> happenedOrNot(Transfer transfer) {
    return List.of(new Option(0, 0), new Option(BalanceSums.of(transfer), 0));
  }

  private static Choice reaching(List<List<Option>> items, long sum) {
    return CheapestChoice.of(items).reaching(sum);
  }
}
