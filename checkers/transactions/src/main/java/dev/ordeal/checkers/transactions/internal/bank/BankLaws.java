package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Read;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Transfer;
import dev.ordeal.checkers.transactions.internal.bank.Reconciliation.Deviation;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the invariants of bank accounts whose violation can be proved by just one or two reads:
 * the total never changes, no balance is negative, and the transfers explain the final balances.
 */
public final class BankLaws {
  private final History history;
  private final Ledger ledger;
  private final List<Read> reads;
  private final long total;
  private final Optional<Reconciliation> reconciliation;
  private final Optional<Snapshots> snapshots;
  private final List<Anomaly> found = new ArrayList<>();

  /** Prepares to check accounts that were opened with the given total. */
  public BankLaws(History history, Ledger ledger, long total) {
    this(history, ledger, total, ledger.reads());
  }

  /** Returns the checks for a level at which a stale read may show the state before the opening. */
  public static BankLaws allowingStaleReads(History history, Ledger ledger, long total) {
    var reads = ledger.reads().stream().filter(read -> !read.isEmpty()).toList();
    return new BankLaws(history, ledger, total, reads);
  }

  private BankLaws(History history, Ledger ledger, long total, List<Read> reads) {
    this.history = history;
    this.ledger = ledger;
    this.total = total;
    this.reads = reads;
    this.snapshots = ledger.opening().map(opening -> new Snapshots(ledger, opening));
    this.reconciliation =
        reads.isEmpty()
            ? Optional.empty()
            : ledger.opening().flatMap(opening -> reconciled(opening, last()));
  }

  private Optional<Reconciliation> reconciled(Map<String, Long> opening, Read end) {
    return ledger.isQuietAt(end)
        ? Optional.of(new Reconciliation(ledger, opening, end))
        : Optional.empty();
  }

  private Read last() {
    return reads.get(reads.size() - 1);
  }

  /** Returns the reconciliation of the final balances; empty if no read followed all transfers. */
  public Optional<Reconciliation> reconciliation() {
    return reconciliation;
  }

  public boolean hasReads() {
    return !reads.isEmpty();
  }

  /** Returns a violation that two reads prove. With many indeterminate transfers, this is slow. */
  public List<Anomaly> brokenBetweenReads() {
    return ledger
        .openingState()
        .flatMap(opening -> new ReadPairs(history, ledger, opening).contradiction())
        .stream()
        .toList();
  }

  /** Returns one anomaly for each violated invariant. */
  public List<Anomaly> broken() {
    if (reads.isEmpty()) {
      return List.of();
    }
    reconciliation.ifPresent(this::unexplained);
    totals();
    negative();
    if (found.isEmpty()) {
      snapshots.flatMap(Snapshots::unexplained).ifPresent(this::unexplained);
    }
    return found;
  }

  /** Returns the violations that remain even if reads may be stale. */
  public List<Anomaly> brokenAtAnyTime() {
    if (!reads.isEmpty()) {
      totals();
      negative();
    }
    return found;
  }

  /** Returns the anomalies of the one transfer that alone explains the balances of a final read. */
  List<Anomaly> deviationsAt(Read read) {
    ledger
        .opening()
        .flatMap(opening -> reconciled(opening, read))
        .ifPresent(end -> deviations(end, read));
    return found;
  }

  /**
   * Reports a transfer whose partial, repeated or missing effect alone explains the final balances.
   */
  private void deviations(Reconciliation end, Read read) {
    if (!read.absent().isEmpty() && read.total() != total) {
      // The money vanished with its account, even if half of some transfer has the same amount.
      return;
    }
    for (Deviation deviation : end.deviations()) {
      if (!isPerhapsOverwritten(deviation)) {
        Transfer transfer = deviation.transfer();
        add(
            deviation.how().anomaly,
            "%s %s: no other single cause explains the final balances%s"
                .formatted(
                    words(transfer),
                    deviation.how().words(transfer),
                    deviation.isRetry() ? "; it is indeterminate, so it was probably retried" : ""),
            transfer.operation(),
            read.operation());
      }
    }
  }

  private void unexplained(Reconciliation end) {
    deviations(end, last());
    if (found.isEmpty() && !end.isExplained() && last().total() == total) {
      add(
          "wrong-balances",
          "the total is correct, but no subset of the indeterminate transfers explains the final"
              + " balances",
          ledger.transfers().stream()
              .map(Transfer::operation)
              .reduce((a, b) -> b)
              .orElse(last().operation()),
          last().operation());
    }
  }

  /** Reports a read that matches no state containing all previously acknowledged transfers. */
  private void unexplained(Snapshots.Unexplained wrong) {
    Read read = wrong.read();
    if (wrong.missing().isEmpty()) {
      add(
          "wrong-balances",
          "no subset of the in-flight transfers explains the balances that p%d read"
              .formatted(read.operation().process()),
          read.operation());
      return;
    }
    Transfer missing = wrong.missing().get(0);
    int reader = read.operation().process();
    String because =
        wrong
            .shown()
            .map(shown ->
                ("%s was acknowledged before %s began, but p%d read balances that include only"
                        + " the later one")
                    .formatted(words(missing), words(shown), reader))
            .orElseGet(() -> missed(missing, read));
    Transfer later = wrong.shown().orElse(missing);
    add("stale-read", because, missing.operation(), later.operation(), read.operation());
  }

  static String missed(Transfer missing, Read read) {
    return "%s was acknowledged before p%d began a read, but the balances add up only without it"
        .formatted(words(missing), read.operation().process());
  }

  static String words(Transfer transfer) {
    return "p%d's transfer of %d from %s to %s"
        .formatted(
            transfer.operation().process(), transfer.amount(), transfer.from(), transfer.to());
  }

  /** Returns whether a concurrent transfer may have overwritten the missing half of this one. */
  private boolean isPerhapsOverwritten(Deviation deviation) {
    Transfer half = deviation.transfer();
    return half.isOk()
        && deviation.how().anomaly.equals("fractured-commit")
        && ledger.transfers().stream()
            .filter(other -> other != half && other.overlaps(half))
            .filter(other -> other.isOk() || other.isOpen())
            .anyMatch(other -> other.touches(half.from()) || other.touches(half.to()));
  }

  /** Reports a permanently wrong total as wrong-total, and a temporarily wrong one as read skew. */
  private void totals() {
    int lastRight = -1;
    int firstWrong = -1;
    for (int i = 0; i < reads.size(); i++) {
      if (reads.get(i).total() == total) {
        lastRight = i;
      } else if (firstWrong < 0) {
        firstWrong = i;
      }
    }
    if (lastRight < reads.size() - 1) {
      Read wrong = reads.get(lastRight + 1);
      Stream<Operation> before =
          lastRight < 0 ? Stream.empty() : Stream.of(reads.get(lastRight).operation());
      add(
          "wrong-total",
          ("the total balance is %d from this read on, but the accounts were opened with %d: %d"
                  + " %s%s")
              .formatted(
                  last().total(),
                  total,
                  Math.abs(last().total() - total),
                  last().total() < total ? "lost" : "gained",
                  last().vanished()),
          Stream.concat(before, Stream.of(wrong.operation(), last().operation()))
              .toArray(Operation[]::new));
    }
    if (firstWrong >= 0 && firstWrong < lastRight) {
      Read wrong = reads.get(firstWrong);
      add(
          "read-skew",
          ("p%d read a total of %d, but a later read has %d again: the first read was not a"
                  + " snapshot")
              .formatted(wrong.operation().process(), wrong.total(), total),
          wrong.operation(),
          reads.get(lastRight).operation());
    }
  }

  private void negative() {
    for (Read read : reads) {
      for (var balance : read.balances().entrySet()) {
        if (balance.getValue() < 0) {
          add(
              "negative-balance",
              "account %s has a balance of %d".formatted(balance.getKey(), balance.getValue()),
              read.operation());
        }
      }
    }
  }

  private void add(String name, String because, Operation... operations) {
    if (found.stream().noneMatch(known -> known.name().equals(name))) {
      found.add(Witness.of(history, name, because, Stream.of(operations).distinct().toList()));
    }
  }
}
