package dev.ordeal.checkers.transactions.internal.bank;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Count;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.finalstate.Shortfall;
import dev.ordeal.checkers.transactions.internal.Crashes;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Read;
import dev.ordeal.checkers.transactions.internal.bank.Ledger.Transfer;
import dev.ordeal.checkers.transactions.internal.bank.LostTails.Tail;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Operation;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that a bank loses no transfers. On each node, the last read of the final phase must show
 * the opening balances, changed by every acknowledged transfer and by some subset of the
 * indeterminate ones.
 *
 * <p>Many indeterminate transfers can explain almost any balances. The check therefore tests
 * itself, and is undecided if it would miss the loss of most of a sample of acknowledged transfers.
 */
public final class BankDurability {
  private static final String QUESTION = "whether a transfer is lost";
  private static final String LOST = "lost-transfer";
  private static final int FEW_INDETERMINATE = 12;
  private static final int SAMPLED_LOSSES = 16;

  private static final long WORK_PER_TRANSFER = 8;

  private final History history;
  private final boolean isOrdered;
  private final Ledger ledger;
  private final FinalReads finals;
  private final Crashes crashes;
  private final Map<List<Integer>, FinalBalances> possible = new HashMap<>();

  /**
   * Prepares to check a history.
   *
   * @param isOrdered whether another check requires a strictly serializable order, in which the
   *     final reads show every acknowledged transfer
   */
  public BankDurability(History history, boolean isOrdered) {
    this.isOrdered = isOrdered;
    this.history = history;
    ledger = new Ledger(history);
    finals = new FinalReads(history, Long.MAX_VALUE);
    crashes = new Crashes(history);
  }

  public Verdict verdict() {
    boolean isOpened = ledger.repeatedOpening().isPresent();
    if (!isOpened && !isOrdered) {
      return Verdict.unknown(
          Gap.Cause.CHECK_UNDECIDED,
          "cannot decide "
              + QUESTION
              + ": the opening balances are unknown; open the accounts once, or use the checker"
              + " bank-totals");
    }
    if (EndPhase.begin(history).isEmpty()) {
      return withoutFinalHeal();
    }
    var deciding =
        finals.deciding(
            ledger.readsOfAll(),
            read -> read.operation().invoke(),
            read -> !isOpened || isExplained(read));
    List<Read> reads = deciding.reads();
    if (reads.isEmpty()) {
      return deciding.undecided(QUESTION, "read of all accounts succeeded");
    }
    if (!isOpened) {
      return Verdict.valid();
    }
    return Shortfall.in(reads, read -> !explain(read).orElse(true), this::isExplained)
        .map(this::unexplained)
        .orElseGet(() -> unrefuted(reads));
  }

  private Verdict withoutFinalHeal() {
    List<Read> reads = ledger.readsOfAll();
    return !reads.isEmpty() && isExplained(reads.get(reads.size() - 1))
        ? Verdict.valid()
        : Verdict.unknown(
            Gap.Cause.FINAL_STATE_UNKNOWN,
            "cannot decide "
                + QUESTION
                + " or late: the history has no final heal, and does not end with a read that shows"
                + " all acknowledged transfers");
  }

  private Verdict unrefuted(List<Read> reads) {
    var indeterminate = possible(reads.get(0)).indeterminate();
    if (indeterminate.areMany() && Deadline.current().isOver()) {
      return Verdict.unknown(
          Gap.Cause.CHECK_GAVE_UP,
          ("cannot decide %s: the search among %d indeterminate transfers had not ended after %s;"
                  + " use Appends or a shorter trial, or allow more time")
              .formatted(QUESTION, indeterminate.size(), Deadline.current()));
    }
    if (!reads.stream().allMatch(this::isExplained)) {
      return Verdict.unknown(
          Gap.Cause.CHECK_UNDECIDED,
          ("cannot decide %s: the search found no subset of %d indeterminate transfers that"
                  + " explains the final balances; use Appends, or a shorter trial")
              .formatted(QUESTION, indeterminate.size()));
    }
    if (!indeterminate.areMany() && reads.stream().allMatch(this::noticesMostLosses)) {
      return Verdict.valid();
    }
    String limit =
        "%d indeterminate %s could hide the loss of an acknowledged one"
            .formatted(indeterminate.size(), indeterminate.size() == 1 ? "transfer" : "transfers");
    return isOrdered
        ? Verdict.valid().withEvidence(Evidence.noting(limit + "; Appends has no such limit."))
        : Verdict.unknown(
            Gap.Cause.CHECK_UNDECIDED,
            "cannot decide %s: %s; use Appends, a shorter trial, or withoutDurability()"
                .formatted(QUESTION, limit));
  }

  /** Tests the check itself: it undoes acknowledged transfers from all over the run, one by one. */
  private boolean noticesMostLosses(Read read) {
    List<Transfer> all = ledger.transfers().stream().filter(one -> isBefore(one, read)).toList();
    int samples = Math.min(all.size(), SAMPLED_LOSSES);
    FinalBalances allowed = possible(read);
    int hidden = 0;
    for (int i = 0; i < samples; i++) {
      Transfer lost = all.get(i * all.size() / samples);
      var balances = new HashMap<>(read.balances());
      IndeterminateTransfers.subtract(balances, lost, lost.amount());
      hidden += allowed.explain(balances).orElse(true) ? 1 : 0;
    }
    return 2 * hidden <= samples;
  }

  private Verdict unexplained(Shortfall<Read> shortfall) {
    Read wrong = shortfall.missing();
    Optional<Read> good = shortfall.holding();
    if (good.isPresent()) {
      String because =
          "the acknowledged transfers explain the final balances at %s, but not those at %s (%s)"
              .formatted(node(good.get()), node(wrong), when(wrong));
      return verdict(Shortfall.DIVERGENT, because, good.get().operation(), wrong);
    }
    if (wrong.isEmpty()) {
      String because =
          "the accounts were opened, but the last read at %s (%s) returned none of them"
              .formatted(node(wrong), when(wrong));
      return verdict("lost-write", because, ledger.lastOpen(), wrong);
    }
    if (ledger.opening().isEmpty() && ledger.total().equals(Optional.of(wrong.total()))) {
      return lostInCrashes(wrong)
          .orElseGet(() ->
              Verdict.unknown(
                  Gap.Cause.CHECK_UNDECIDED,
                  "cannot decide %s: the transfers do not explain the final balances, but an"
                          .formatted(QUESTION)
                      + " indeterminate open may have reset them"));
    }
    return lostInCrashes(wrong).orElseGet(() -> withOtherCause(wrong));
  }

  /**
   * Returns whether an indeterminate open may explain what looks like these lost transfers. It
   * undoes all transfers before it, and with many indeterminate ones, balances match by chance.
   */
  private boolean mayBeReset(Read wrong, List<Transfer> lost) {
    if (ledger.opening().isPresent() || !ledger.total().equals(Optional.of(wrong.total()))) {
      return false;
    }
    var gone = Set.copyOf(lost);
    Transfer latest = Collections.max(lost, Comparator.comparingInt(Transfer::begin));
    return possible(wrong).indeterminate().size() > FEW_INDETERMINATE
        || ledger.transfers().stream()
            .noneMatch(
                one -> one.isOk() && !gone.contains(one) && one.completion() < latest.begin());
  }

  /** Blames the transfers just before each crash, if losing them explains the final balances. */
  private Optional<Verdict> lostInCrashes(Read wrong) {
    var opening = ledger.repeatedOpening().orElseThrow();
    return LostTails.find(ledger, opening, crashes.all(), tails -> addsUpWithout(tails, wrong))
        .filter(tails -> !mayBeReset(wrong, transfers(tails)))
        .map(tails -> lostTransfers(tails, wrong));
  }

  private static List<Transfer> transfers(List<Tail> tails) {
    return tails.stream().flatMap(tail -> tail.lost().stream()).toList();
  }

  private boolean addsUpWithout(List<Tail> tails, Read read) {
    var balances = new HashMap<>(read.balances());
    transfers(tails).forEach(one -> IndeterminateTransfers.subtract(balances, one, -one.amount()));
    return possible(read).explain(balances).orElse(false);
  }

  private Verdict lostTransfers(List<Tail> tails, Read wrong) {
    List<Transfer> lost = transfers(tails);
    Op crash = tails.get(0).crash();
    String because =
        ("%d acknowledged %s lost: the final balances add up only without the last %d before %s%s;"
                + " the first is %s")
            .formatted(
                lost.size(),
                lost.size() == 1 ? "transfer is" : "transfers are",
                tails.get(0).lost().size(),
                Crashes.describe(crash),
                tails.size() > 1 ? " and those before later crashes" : "",
                BankLaws.words(lost.get(0)));
    var shown = List.of(lost.get(0).operation(), wrong.operation());
    Anomaly anomaly = Crashes.showing(crash, Witness.of(history, LOST, because, shown));
    return Verdict.of(List.of(anomaly)).withCounts(Map.of(LOST, Count.exactly(lost.size())));
  }

  private Verdict withOtherCause(Read wrong) {
    long total = ledger.total().orElseThrow();
    List<Anomaly> single = new BankLaws(history, ledger, total).deviationsAt(wrong);
    if (!single.isEmpty()) {
      return Verdict.of(single.stream().map(this::withCrash).toList());
    }
    if (wrong.total() != total) {
      String because =
          "the final total is %d, but the accounts were opened with %d%s"
              .formatted(wrong.total(), total, wrong.vanished());
      return verdict("wrong-total", because, ledger.lastOpen(), wrong);
    }
    String because =
        ("the total is correct, but no subset of the indeterminate transfers explains the last read"
                + " at %s (%s): acknowledged transfers were lost, or others wrongly took effect")
            .formatted(node(wrong), when(wrong));
    return verdict("wrong-balances", because, ledger.lastOpen(), wrong);
  }

  private Verdict verdict(String name, String because, Operation first, Read wrong) {
    var shown = Stream.of(first, wrong.operation()).distinct().toList();
    return Verdict.of(List.of(withCrash(Witness.of(history, name, because, shown))));
  }

  private Anomaly withCrash(Anomaly anomaly) {
    Op first = anomaly.witness().stream().filter(op -> !op.isNemesis()).findFirst().orElseThrow();
    return crashes
        .between(first.index(), anomaly.breaks().index())
        .map(crash -> Crashes.showing(crash, anomaly))
        .orElse(anomaly);
  }

  private boolean isExplained(Read read) {
    return explain(read).orElse(false);
  }

  private Optional<Boolean> explain(Read read) {
    return possible(read).explain(read.balances());
  }

  /** A transfer that was not acknowledged before a read began may or may not show in it. */
  private FinalBalances possible(Read read) {
    List<Transfer> all = ledger.transfers();
    Budget.spend(WORK_PER_TRANSFER * all.size());
    if (possible.size() > Budget.memory(Deadline.current()) / CheapestChoice.MOST_BYTES) {
      possible.clear();
    }
    var committed = all.stream().filter(one -> isBefore(one, read)).toList();
    var unknown =
        all.stream()
            .filter(one -> one.isOpen() || one.isOk() && !isBefore(one, read))
            .filter(one -> !Txn.precede(read.operation(), one.operation()))
            .toList();
    return possible.computeIfAbsent(
        List.of(committed.size(), unknown.size()),
        any -> new FinalBalances(ledger.repeatedOpening().orElseThrow(), committed, unknown));
  }

  private static boolean isBefore(Transfer transfer, Read read) {
    return transfer.isOk() && Txn.precede(transfer.operation(), read.operation());
  }

  private String node(Read read) {
    return finals.reader(read.operation().process());
  }

  private String when(Read read) {
    return finals.when(read.operation().invoke());
  }
}
