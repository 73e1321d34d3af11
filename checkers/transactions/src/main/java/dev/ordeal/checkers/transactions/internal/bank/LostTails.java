package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.bank.CheapestChoice.Choice;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Read;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Transfer;
import dev.ordeal.history.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Guesses which bank transfers were lost, assuming that each crash lost the last transfers
 * acknowledged before it. Balances alone cannot identify arbitrary lost transfers.
 *
 * <p>A read after a crash can have several explanations, for example if a transfer that overlaps
 * the read equals a lost one. The search therefore backtracks until the caller accepts the result.
 */
final class LostTails {
  /** How many reads after a crash are tried; a stale one has no such explanation. */
  private static final int READS = 5;

  private static final int MOST_UNCERTAIN = 16;

  /** Bounds the search, which can grow exponentially with the number of crashes. */
  private static final int MOST_REJECTIONS = 16;

  /** How many acknowledgements before the end of the log may be out of commit order. */
  private static final int REORDERED = 3;

  /** The transfers that one crash lost, the earliest first. */
  record Tail(Op crash, List<Transfer> lost) {}

  /**
   * The effects of the first crashes. The sets have the position of each transfer's invocation.
   *
   * @param applied the indeterminate transfers that took effect
   * @param absent the lost transfers, and the indeterminate ones that never take effect
   */
  private record Hypothesis(List<Tail> tails, BitSet applied, BitSet absent) {
    /** A transfer that was in flight at a crash has either committed by now, or never will. */
    Hypothesis with(Tail tail, List<Transfer> uncertain, Choice choice) {
      var next =
          new Hypothesis(new ArrayList<>(tails), (BitSet) applied.clone(), (BitSet) absent.clone());
      if (!tail.lost().isEmpty()) {
        next.tails.add(tail);
        tail.lost().forEach(one -> next.absent.set(one.begin()));
      }
      for (int i = 0; i < uncertain.size(); i++) {
        Transfer one = uncertain.get(i);
        if (one.isOpen() && one.begin() < tail.crash().index()) {
          (choice.options()[i] > 0 ? next.applied : next.absent).set(one.begin());
        }
      }
      return next;
    }
  }

  /** The crash at which the search continues, and how many of its explanations were tried. */
  private record Branch(Hypothesis earlier, int crash, int tried) {}

  private final Ledger ledger;
  private final long opening;

  private LostTails(Ledger ledger, Map<String, Long> opening) {
    this.ledger = ledger;
    this.opening = BalanceSums.of(opening);
  }

  /**
   * Returns the first accepted tails that are not empty, in the order of the crashes. Shorter tails
   * are tried first.
   */
  static Optional<List<Tail>> find(
      Ledger ledger, Map<String, Long> opening, List<Op> crashes, Predicate<List<Tail>> accepted) {
    var search = new LostTails(ledger, opening);
    var branches = new ArrayDeque<Branch>();
    branches.push(new Branch(new Hypothesis(List.of(), new BitSet(), new BitSet()), 0, 0));
    int rejections = 0;
    while (!branches.isEmpty() && rejections < MOST_REJECTIONS) {
      Branch at = branches.pop();
      if (at.crash == crashes.size()) {
        if (!at.earlier.tails.isEmpty() && accepted.test(at.earlier.tails)) {
          return Optional.of(at.earlier.tails);
        }
        rejections++;
        continue;
      }
      var next = search.explanations(at.earlier, crashes.get(at.crash)).skip(at.tried).findFirst();
      if (next.isPresent()) {
        branches.push(new Branch(at.earlier, at.crash, at.tried + 1));
      }
      if (next.isPresent() || at.tried == 0) {
        branches.push(new Branch(next.orElse(at.earlier), at.crash + 1, 0));
      }
    }
    return Optional.empty();
  }

  private Stream<Hypothesis> explanations(Hypothesis earlier, Op crash) {
    return ledger.reads().stream()
        .filter(read -> read.operation().invoke().index() > crash.index())
        .limit(READS)
        .takeWhile(read -> !Deadline.current().isOver())
        .flatMap(read -> explanations(earlier, crash, read))
        .distinct();
  }

  private Stream<Hypothesis> explanations(Hypothesis earlier, Op crash, Read read) {
    long rest = BalanceSums.of(read.balances()) - opening;
    var uncertain = new ArrayList<Transfer>();
    var before = new ArrayList<Transfer>();
    for (Transfer one : ledger.transfers()) {
      if (Txn.precede(read.operation(), one.operation()) || earlier.absent.get(one.begin())) {
        continue;
      }
      if (one.isOk() && Txn.precede(one.operation(), read.operation())
          || earlier.applied.get(one.begin())) {
        rest -= BalanceSums.of(one);
        if (one.isOk() && one.begin() < crash.index()) {
          before.add(one);
        }
      } else if (one.isOk() || one.isOpen()) {
        uncertain.add(one);
      }
    }
    if (uncertain.size() > MOST_UNCERTAIN) {
      return Stream.of();
    }
    before.sort(Comparator.comparingInt(Transfer::completion));
    var choices = CheapestChoice.of(IndeterminateTransfers.options(uncertain));
    long target = rest;
    return candidates(before)
        .flatMap(candidate ->
            Stream.of(choices.reaching(target + candidate.sum))
                .filter(choice -> choice.cost() < Integer.MAX_VALUE)
                .map(choice -> earlier.with(candidate.of(crash), uncertain, choice)));
  }

  /** The last transfers, and possibly one that was acknowledged just before them. */
  private record Candidate(List<Transfer> extra, List<Transfer> last, long sum) {
    Tail of(Op crash) {
      return new Tail(crash, Stream.concat(extra.stream(), last.stream()).toList());
    }
  }

  private static Stream<Candidate> candidates(List<Transfer> before) {
    int size = before.size();
    long[] sums = new long[size + 1];
    for (int from = size - 1; from >= 0; from--) {
      sums[from] = sums[from + 1] + BalanceSums.of(before.get(from));
    }
    return IntStream.iterate(size, from -> from >= 0, from -> from - 1)
        .boxed()
        .flatMap(from -> {
          List<Transfer> last = before.subList(from, size);
          var reordered = before.subList(Math.max(0, from - REORDERED), from).reversed();
          return Stream.concat(
              Stream.of(new Candidate(List.of(), last, sums[from])),
              reordered.stream()
                  .map(one -> new Candidate(List.of(one), last, sums[from] + BalanceSums.of(one))));
        });
  }
}
