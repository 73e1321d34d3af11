package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Progress;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.checkers.models.TransactionShapes;
import dev.ordeal.checkers.models.TransactionStore;
import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.Witness;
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

  /** The memory of the indexes for simple invariants. If they do not fit, only the search runs. */
  private static final long LAW_BYTES_PER_OP = 800;

  private TransactionCheckers() {}

  /**
   * Returns the checker named {@code bank}, which checks a bank for strict serializability. The
   * history must open the accounts once, and then consist of transfers between them and reads of
   * all accounts ({@link Bank}).
   */
  public static Checker bank() {
    return Durability.ofBank(strictBank(), Isolation.STRICT_SERIALIZABLE);
  }

  /**
   * Returns {@code bank-totals}, which checks only that every read of all accounts has the initial
   * total and no negative balance. It accepts stale reads and lost transfers, and needs no search.
   */
  public static Checker bankTotals() {
    return judging(
        new Bank().vocabulary().spokenBy("bank-totals"),
        history -> BankChecker.totals(history, false));
  }

  static Checker strictBank() {
    return whole("bank", new Bank().vocabulary(), BankChecker::strict, "read");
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
