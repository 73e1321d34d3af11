package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Progress;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.checkers.models.TransactionShapes;
import dev.ordeal.checkers.models.TransactionStore;
import dev.ordeal.checkers.transactions.internal.Certainty;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.Witness;
import dev.ordeal.checkers.transactions.internal.bank.BankLaws;
import dev.ordeal.checkers.transactions.internal.bank.Ledger;
import dev.ordeal.checkers.transactions.internal.bank.Snapshots;
import dev.ordeal.checkers.transactions.internal.isolation.IsolationJudge;
import dev.ordeal.checkers.transactions.internal.lists.AppendLaws;
import dev.ordeal.checkers.transactions.internal.lists.ListTransactions;
import dev.ordeal.checkers.transactions.internal.registers.RegisterLaws;
import dev.ordeal.checkers.transactions.internal.registers.RegisterTransactions;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checkers for strict serializability. Each shows a violation with a minimal set of transactions.
 * Each also checks that, after the final heal, every client is served and no transaction remains in
 * doubt.
 *
 * <p>A checker first tests simple invariants, because a violated invariant names the anomaly and
 * needs only two or three transactions as a witness. If all invariants hold, a search for a serial
 * order decides the verdict.
 */
public final class TransactionCheckers {

  private static final String DOUBTS = "doubts";

  /** A larger budget rarely helps for a bank, because transfers are visible only in sums. */
  private static final long BANK_BUDGET_STEPS = 20_000;

  /** The memory of the indexes for simple invariants. If they do not fit, only the search runs. */
  private static final long LAW_BYTES_PER_OP = 800;

  private TransactionCheckers() {}

  /**
   * Returns the checker named {@code bank}, which checks a bank for strict serializability. The
   * history must open the accounts once, and then consist of transfers between them and reads of
   * all accounts ({@link Bank}).
   */
  public static Checker bank() {
    return Durability.ofBank(strictBank());
  }

  static Checker strictBank() {
    return whole("bank", new Bank().vocabulary(), TransactionCheckers::bankVerdict, "read");
  }

  /**
   * Returns {@code multi-register}, which checks {@code txn} operations that read and write several
   * registers ({@link TransactionStore}). A value that is written to the same register twice may
   * make the verdict inconclusive. Single {@code read} and {@code write} operations must use other
   * registers, and are checked separately for linearizability ({@link RegisterStore}).
   */
  public static Checker registers() {
    return Durability.ofKeys(strictRegisters(), Isolation.STRICT_SERIALIZABLE);
  }

  static Checker strictRegisters() {
    var parts = new LinkedHashMap<String, Checker>();
    var txn = Vocabulary.of("multi-register", TransactionShapes.word("r", "w"));
    parts.put("strictly-serializable", judging(txn, TransactionCheckers::registerVerdict));
    parts.put(
        "linearizable",
        judging(new RegisterStore().vocabulary(), TransactionCheckers::singleVerdict));
    parts.putAll(settled("txn"));
    var all = Checker.compose(parts);
    // Some histories name a transaction after what it does, as Jepsen's long-fork test does.
    var named = txn.besides(DOUBTS).renaming("read", "txn").renaming("write", "txn");
    return Checker.reading(all.vocabulary().or(named), all::judge);
  }

  /**
   * Returns {@code list-append}, which checks {@code txn} operations that append to and read lists
   * ({@link TransactionStore}). An element that is appended to the same list twice may make the
   * verdict inconclusive.
   */
  public static Checker appends() {
    return Durability.ofKeys(strictAppends(), Isolation.STRICT_SERIALIZABLE);
  }

  static Checker strictAppends() {
    var txn = Vocabulary.of("list-append", TransactionShapes.word("r", "append"));
    return whole("list-append", txn, TransactionCheckers::appendVerdict, "txn");
  }

  private static Checker whole(
      String name, Vocabulary words, Function<History, Verdict> safety, String f) {
    var parts = new LinkedHashMap<String, Checker>();
    parts.put("strictly-serializable", judging(words.spokenBy(name), safety));
    parts.putAll(settled(f));
    return Checker.compose(parts);
  }

  static Checker judging(Vocabulary words, Function<History, Verdict> judge) {
    return Checker.reading(words, reading -> judge.apply(reading.plain()));
  }

  static LinkedHashMap<String, Checker> settled(String f) {
    var parts = new LinkedHashMap<String, Checker>();
    parts.put(
        "decided",
        judging(Vocabulary.of(DOUBTS, DOUBTS::equals), new DecidedTransactions()::check));
    parts.put("progress", new Progress(f, "a " + f).refusable());
    return parts;
  }

  /** Checks the total and the balances in each read of all accounts, regardless of order. */
  static Verdict totals(History history, boolean allowsStaleReads) {
    var ledger = new Ledger(history);
    return ledger
        .total()
        .map(
            total ->
                allowsStaleReads
                    ? BankLaws.allowingStaleReads(history, ledger, total)
                    : new BankLaws(history, ledger, total))
        .map(laws -> Verdict.of(laws.brokenAtAnyTime()))
        .orElseGet(
            () ->
                Verdict.unknown(
                    Gap.Cause.NOTHING_TO_CHECK, "the initial total of the accounts is unknown"));
  }

  private static Verdict bankVerdict(History history) {
    var ledger = new Ledger(history);
    Optional<Long> total = ledger.total();
    if (total.isEmpty()) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK,
          ledger.isOpened()
              ? "the expected total is unknown, because the accounts were not always opened with"
                  + " the same total"
              : "the accounts were never opened, and no read returned all of them");
    }
    var laws = new BankLaws(history, ledger, total.get());
    List<Anomaly> broken = laws.broken();
    if (!broken.isEmpty()) {
      return Verdict.of(broken);
    }
    if (!ledger.isOpened()) {
      return Verdict.valid().withEvidence(Evidence.noting(totalsAlone(ledger)));
    }
    Optional<Verdict> guessed = laws.snapshots().flatMap(reads -> guessed(history, reads));
    if (guessed.isPresent()) {
      return guessed.get();
    }
    var certainty = new Certainty(history);
    laws.reconciliation().ifPresent(end -> end.tell(certainty));
    Verdict verdict = certainty.judge(Linearizable.of(new Bank()).budget(BANK_BUDGET_STEPS));
    boolean isUndecided = verdict.stats().containsKey("steps") && !ledger.reads().isEmpty();
    // After the deadline, the invariants may not have been checked for all reads.
    return verdict.validity() == Validity.UNKNOWN && isUndecided && !Deadline.current().isOver()
        ? lawful(verdict, ledger)
        : verdict;
  }

  private static String totalsAlone(Ledger ledger) {
    return ("The accounts were never opened, so only totals were checked: %d reads had the same"
            + " total.")
        .formatted(ledger.reads().size());
  }

  /**
   * Returns a valid verdict for a bank whose invariants hold but whose search was undecided. The
   * reason states that serializability is undecided.
   */
  private static Verdict lawful(Verdict undecided, Ledger ledger) {
    var stats = new LinkedHashMap<String, @Nullable Object>(undecided.stats());
    stats.put("undecided", undecided.reason());
    String reason =
        ("%d reads of all accounts had the correct total; serializability is undecided")
            .formatted(ledger.reads().size());
    return new Verdict(
        Validity.VALID, List.of(), reason, undecided.evidence(), stats, undecided.parts());
  }

  /**
   * Returns a valid verdict if guessing the indeterminate outcomes quickly yields a serial order.
   */
  private static Optional<Verdict> guessed(History history, Snapshots reads) {
    var certainty = new Certainty(history);
    return Optional.of(certainty)
        .filter(reads::guess)
        .map(guess -> guess.judge(Linearizable.of(new Bank()).budget(BANK_BUDGET_STEPS)))
        .filter(verdict -> verdict.validity() == Validity.VALID);
  }

  /** Checks the operations on single registers, or skips the check if there are none. */
  private static Verdict singleVerdict(History history) {
    var model = new RegisterStore();
    return history.invocations().mapToObj(history::f).distinct().anyMatch(model::knows)
        ? Linearizable.of(model).judge(Reading.ofPlain(history))
        : Verdict.valid().withStats(Map.of("skipped", "no operation on a single register"));
  }

  private static Verdict registerVerdict(History history) {
    return txnVerdict(
        history, (unique, txns) -> RegisterLaws.broken(unique, new RegisterTransactions(txns)));
  }

  private static Verdict appendVerdict(History history) {
    return txnVerdict(
        history, (unique, txns) -> AppendLaws.broken(unique, new ListTransactions(txns)));
  }

  /** A check of simple invariants, for a history with unique writes. */
  private interface Laws {
    List<Anomaly> broken(History history, List<Txn> txns);
  }

  private static Verdict txnVerdict(History history, Laws laws) {
    return AmbiguousReads.judge(history, (unique, judge) -> txnVerdict(unique, judge, laws));
  }

  /**
   * Looks for a serial order briefly. If that fails, checks the simple invariants, and then
   * searches.
   */
  private static Verdict txnVerdict(History history, IsolationJudge judge, Laws laws) {
    List<Anomaly> broken =
        judge.isPlainlyStrict()
            ? List.of()
            : Budget.search(Budget.UNLIMITED, () -> broken(history, laws), limit -> List.of());
    return broken.isEmpty()
        ? IsolationChecker.judge(judge, Isolation.STRICT_SERIALIZABLE)
        : IsolationChecker.besides(broken, judge);
  }

  private static List<Anomaly> broken(History history, Laws laws) {
    Budget.hold(LAW_BYTES_PER_OP * history.size());
    List<Txn> txns = Txn.of(history);
    Optional<Txn> malformed = txns.stream().filter(Txn::isOk).filter(Txn::isMalformed).findFirst();
    if (malformed.isPresent()) {
      String because = "the steps in a transaction's response differ from the steps in its request";
      return List.of(Witness.of(history, "malformed-answer", because, malformed.get()));
    }
    // The laws take nil for the initial value.
    boolean writesNil =
        txns.stream()
            .flatMap(txn -> txn.steps().stream())
            .anyMatch(step -> step.f().equals("w") && step.value() == null);
    return writesNil ? List.of() : laws.broken(history, txns);
  }
}
