package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Progress;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.checkers.models.TransactionStore;
import dev.ordeal.checkers.models.internal.TransactionShapes;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Checkers for strict serializability. Each shows a violation with a minimal set of transactions.
 * Each also checks that, after the final heal, every client is served and no transaction remains in
 * doubt.
 *
 * <p>Lists and registers are checked exactly as by {@link IsolationCheckers} at that level.
 *
 * <p>A client need not be served if its node is a standby. If a node's last response to {@code
 * doubts} still lists a transaction, the checker measures how long the node has listed it without
 * interruption since the final heal. It reports {@code in-doubt-for-ever} in two cases, and is
 * otherwise inconclusive:
 *
 * <ul>
 *   <li>That duration is at least 1 s, and at least half of the time from the final heal to the end
 *       of the run.
 *   <li>The recovery time is over, and that duration is at least the stability period.
 * </ul>
 */
public final class TransactionCheckers {

  private static final String DOUBTS = "doubts";

  private TransactionCheckers() {}

  /**
   * Returns the checker named {@code bank}, which checks a bank for strict serializability. The
   * history must open the accounts once, and then consist of transfers between them and reads of
   * all accounts ({@link Bank}).
   *
   * <p>The verdict is valid only if a serial order was found. If the history has no {@code open},
   * the initial balances are derived from a read that no transfer overlaps.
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
    parts.put("strictly-serializable", judging(txn, TransactionCheckers::txnVerdict));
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
    return whole("list-append", txn, TransactionCheckers::txnVerdict, "txn");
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

  private static Verdict txnVerdict(History history) {
    return IsolationChecker.judge(history, Isolation.STRICT_SERIALIZABLE);
  }
}
