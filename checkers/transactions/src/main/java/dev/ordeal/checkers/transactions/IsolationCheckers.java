package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.models.Bank;
import dev.ordeal.checkers.models.internal.TransactionShapes;
import dev.ordeal.checkers.transactions.internal.InitialValue;
import dev.ordeal.checkers.transactions.internal.SingleSteps;
import dev.ordeal.checkers.transactions.internal.isolation.Order;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.history.PlainData;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checkers for a given isolation level. They report only anomalies that the level forbids, and show
 * each kind with a minimal set of transactions.
 *
 * <p>An anomaly is named after its dependency cycle, unless the history shows a more specific
 * cause:
 *
 * <ul>
 *   <li>{@code fractured-commit}: one write of a transaction is read, and another never appears.
 *   <li>{@code lost-append}: the last read of a list misses an earlier append. It is a {@code
 *       dirty-read} if the append is indeterminate and was read.
 *   <li>{@code future-read}: a read returns a value before its writer began.
 * </ul>
 *
 * <p>The statistic {@code other-names} lists the name of the cycle and, at strict serializability,
 * the names that fit other reads of the invalid history. An anomaly that there was no time to
 * classify is named {@code nonlinearizable}. Repeated writes of one value are shown as {@code 5
 * (write 1)} and {@code 5 (write 2)}.
 *
 * <p>A read is <em>ambiguous</em> if its value was written to its key more than once, or if its key
 * is used both as a register and as a list. The history is invalid if its other reads violate the
 * level. Otherwise the checker guesses which write each ambiguous read saw, and the verdict is
 * inconclusive unless a guess satisfies the level. At read uncommitted, a list may show appends
 * that are rolled back later, so only the order of the acknowledged ones is checked.
 *
 * <p>The durability check uses the last read of each key on each node after the final heal. A
 * transaction counts as committed if it was acknowledged. For lists and registers above read
 * uncommitted, an indeterminate transaction also counts if another one read one of its writes, and
 * its loss is reported as {@code dirty-read}. A write that only some nodes have is reported as
 * {@code divergent-replicas}, and a transaction that survives in part also as {@code
 * fractured-commit}. The witness includes the crash or power loss between the write and its loss.
 * If the history has no final {@code heal} operation, last reads that miss committed writes make
 * the verdict inconclusive.
 */
public final class IsolationCheckers {
  private static final String TXN = "txn";
  private static final String APPEND = "append";
  private static final String LISTS = "list-append";
  private static final String REGISTERS = "multi-register";
  private static final String BANK = "bank";
  private static final String WITHOUT_DURABILITY = "-without-durability";

  private IsolationCheckers() {}

  /**
   * Returns a checker for list-append transactions that checks the given isolation level and
   * durability.
   *
   * <p>The reported number of lost appends is exact.
   */
  public static Checker appends(Isolation level) {
    return Durability.ofKeys(isolatedAppends(level), level);
  }

  /**
   * Returns a checker for register transactions that checks the given isolation level and
   * durability.
   *
   * <p>The last read must show a value that no committed write has overwritten. A write overwrites
   * the value that its transaction read from the register, and any value that was committed before
   * that transaction began. The reported number of losses is a lower bound, because a later write
   * hides the loss of an earlier one, and a stale read between the two proves nothing. At parallel
   * snapshot isolation and above, the loss is still detected if the later transaction read the
   * register first. A workload that moves on to new keys overwrites no old key's last value.
   */
  public static Checker registers(Isolation level) {
    return Durability.ofKeys(isolatedRegisters(level), level);
  }

  /**
   * Returns a checker for transfers between bank accounts, which checks the given isolation level
   * and durability. Every read of all accounts must return the initial total and no negative
   * balance.
   *
   * <p>Wrong final balances are reported as {@code lost-transfer} if the loss of a single transfer,
   * or of the last transfers before each crash, explains them. The reported number is exact if the
   * transfers were lost in crashes. The anomaly is {@code lost-write} if all accounts are gone, and
   * otherwise {@code wrong-balances} or {@code wrong-total}.
   *
   * <p>Indeterminate transfers can hide a loss, because some combination of many explains almost
   * any final balances. The checker therefore tests itself, by undoing up to 16 acknowledged
   * transfers in the final balances, one at a time. If it would miss most of these losses, or if
   * more than 36 transfers are indeterminate, the verdict is inconclusive. At strict
   * serializability it is valid, with a note. The verdict is also inconclusive if the search for a
   * combination gives up or, below strict serializability, if the opening balances are unknown.
   *
   * @throws IllegalArgumentException if the level allows lost updates, which change the total
   */
  public static Checker bank(Isolation level) {
    return Durability.ofBank(isolatedBank(level), level);
  }

  private static Checker isolatedAppends(Isolation level) {
    return level == Isolation.STRICT_SERIALIZABLE
        ? TransactionCheckers.strictAppends()
        : settled(level, LISTS, APPEND);
  }

  private static Checker isolatedRegisters(Isolation level) {
    return level == Isolation.STRICT_SERIALIZABLE
        ? TransactionCheckers.strictRegisters()
        : settled(level, REGISTERS, "w");
  }

  private static Checker isolatedBank(Isolation level) {
    if (!level.includes(Isolation.PARALLEL_SNAPSHOT)) {
      throw new IllegalArgumentException(
          level.word()
              + " allows lost updates, so it cannot be checked with a bank: use "
              + Isolation.PARALLEL_SNAPSHOT.word()
              + " or a stronger level, or use Appends or Registers");
    }
    if (level == Isolation.STRICT_SERIALIZABLE) {
      return TransactionCheckers.strictBank();
    }
    var parts = new LinkedHashMap<String, Checker>();
    var words = at(level, new Bank().vocabulary().spokenBy(BANK));
    boolean allowsStaleReads = level.order() != Order.TIME;
    parts.put(
        level.word(),
        TransactionCheckers.judging(
            words, history -> BankChecker.totals(history, allowsStaleReads)));
    parts.putAll(TransactionCheckers.settled("read"));
    return Checker.compose(parts);
  }

  /**
   * Returns a checker that checks the given isolation level but not durability, for transactions on
   * lists, registers or both. If the last reads miss committed writes and the level allows that,
   * the checker only adds a note to the verdict.
   *
   * <p>A {@code read}, {@code write} or {@code append} of {@code [key value]} counts as a
   * transaction of one step. So does a {@code read} or {@code write} of a single register.
   */
  public static Checker any(Isolation level) {
    var txn = words("r", "w", APPEND);
    return SingleSteps.of(
        at(level, SingleSteps.vocabulary(txn)),
        Durability.noting(
            TransactionCheckers.judging(txn, history -> IsolationChecker.judge(history, level)),
            level));
  }

  /**
   * Returns a checker like the given one, for registers that start with the given value instead of
   * nil. Lists always start empty; the verdict is inconclusive if the value could only be meant for
   * them.
   *
   * @param checker a checker of {@link #any} or {@link #registers}
   * @throws IllegalArgumentException if {@code initial} is not plain data
   */
  public static Checker withInitial(Checker checker, @Nullable Object initial) {
    Object plain = PlainData.of(initial);
    return plain == null ? checker : InitialValue.of(checker, plain);
  }

  /** The levels below causal consistency can also be checked without knowing the sessions. */
  private static Vocabulary at(Isolation level, Vocabulary words) {
    return level.order() == Order.CLIENTS && level.includes(Isolation.CAUSAL)
        ? ImportTraits.withSessions(words)
        : words;
  }

  private static Vocabulary words(String... kinds) {
    return Vocabulary.of("transactions", TransactionShapes.word(kinds));
  }

  private static Checker settled(Isolation level, String name, String write) {
    var parts = new LinkedHashMap<String, Checker>();
    var words = at(level, words("r", write).spokenBy(name));
    parts.put(
        level.word(),
        TransactionCheckers.judging(words, history -> IsolationChecker.judge(history, level)));
    parts.putAll(TransactionCheckers.settled(TXN));
    return Checker.compose(parts);
  }

  /**
   * Returns the name that identifies a checker and its isolation level in a stored run, such as
   * {@code list-append-read-committed}. The level is appended to the checker's name, unless it is
   * strict serializability.
   */
  public static String name(String checker, Isolation level) {
    return level == Isolation.STRICT_SERIALIZABLE ? checker : checker + "-" + level.word();
  }

  /**
   * Returns the name of a checker that checks an isolation level but not durability, such as {@code
   * list-append-read-committed-without-durability}.
   */
  public static String nameWithoutDurability(String checker, Isolation level) {
    return checker + "-" + level.word() + WITHOUT_DURABILITY;
  }

  /**
   * Returns the isolation checker with the given name, or empty if there is none. It accepts the
   * names that {@link #name} and {@link #nameWithoutDurability} produce. A name of the form {@code
   * isolation-LEVEL} selects the checker that {@link #any} returns for that level.
   */
  public static Optional<Checker> named(String name) {
    if (name.endsWith(WITHOUT_DURABILITY)) {
      String plain = name.substring(0, name.length() - WITHOUT_DURABILITY.length());
      return level(plain, LISTS)
          .map(level -> Durability.noting(isolatedAppends(level), level))
          .or(() ->
              level(plain, REGISTERS)
                  .map(level -> Durability.noting(isolatedRegisters(level), level)))
          .or(() -> bankLevel(plain).map(IsolationCheckers::isolatedBank));
    }
    return level(name, LISTS)
        .map(IsolationCheckers::appends)
        .or(() -> level(name, REGISTERS).map(IsolationCheckers::registers))
        .or(() -> level(name, "isolation").map(IsolationCheckers::any))
        .or(() -> bankLevel(name).map(IsolationCheckers::bank));
  }

  private static Optional<Isolation> bankLevel(String name) {
    return level(name, BANK).filter(level -> level.includes(Isolation.PARALLEL_SNAPSHOT));
  }

  private static Optional<Isolation> level(String name, String checker) {
    return name.startsWith(checker + "-")
        ? Isolation.named(name.substring(checker.length() + 1))
        : Optional.empty();
  }
}
