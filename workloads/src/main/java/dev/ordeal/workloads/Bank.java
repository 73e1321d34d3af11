package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.fromSeed;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.mix;
import static dev.ordeal.harness.generator.Generators.weighted;

import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.checkers.transactions.internal.state.CommittedState;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bank workload: clients transfer money between accounts, which may be stored on different nodes,
 * and read all accounts in one transaction. Instances are immutable.
 *
 * <p>A client must implement these operations:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code open}</td><td>{@code {account: balance, ...}}</td><td></td><td></td></tr>
 * <tr><td>{@code transfer}</td><td>{@code {from, to, amount}}</td><td></td>
 * <td>the balance is insufficient, or the transaction was aborted</td></tr>
 * <tr><td>{@code read}</td><td>{@code [account, ...]}</td>
 * <td>{@code {account: balance, ...}}</td><td></td></tr>
 * <tr><td>{@code doubts}, only with {@link #doubts}</td><td></td>
 * <td>{@code {txns: [id, ...]}}: the transactions whose outcome the node does not
 * know</td><td></td></tr>
 * </table>
 *
 * <p>The total must never change, and no balance may be negative. Choose the isolation level with
 * {@link #strictlySerializable} or {@link #promising}. In addition, after the final heal no
 * transaction may remain in doubt, and every client must be able to read.
 */
public final class Bank {
  /** The names of the accounts. Each is opened with a balance of 100. */
  public static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e", "f");

  private static final long BALANCE = 100;
  private static final int MOST = 40;
  private static final Duration PACE = Duration.ofMillis(5);
  private static final Duration RETRY = Duration.ofMillis(30);
  private static final Map<String, Long> OPENING =
      ACCOUNTS.stream().collect(Collectors.toMap(Function.identity(), any -> BALANCE));

  private final TransactionLoad load;

  private Bank(TransactionLoad load) {
    this.load = load;
  }

  /**
   * Returns a builder for a bank workload whose clients come from the given connector. By default,
   * the workload starts 200 operations per second: three quarters are transfers between {@link
   * #ACCOUNTS}, and the rest read all accounts.
   */
  public static Bank of(Client.Connector connector) {
    return new Bank(new TransactionLoad(connector, PACE, ACCOUNTS.size(), 0, false));
  }

  /**
   * Returns a bank workload that checks strict serializability at the default rate. Clients must
   * implement the {@link #doubts} operation, which lists a node's in-doubt transactions.
   */
  public static Workload transfers(Client.Connector connector) {
    return of(connector).doubts().strictlySerializable();
  }

  /**
   * Returns a copy that starts at most the given number of operations per second. The default is
   * 200.
   */
  public Bank pace(double opsPerSecond) {
    return new Bank(load.withPace(opsPerSecond));
  }

  /**
   * Returns a copy that also sends {@code doubts} requests in the final phase, to check that no
   * node still has an in-doubt transaction. This is off by default.
   *
   * <p>A transaction is <em>in doubt</em> on a node that does not know whether it committed, as in
   * two-phase commit. The operation {@code doubts} has no input, and must return {@code {txns: [id,
   * ...]}} with the ids of those transactions on the client's node.
   */
  public Bank doubts() {
    return new Bank(load.withDoubts());
  }

  /**
   * Returns a copy of this builder whose workload checks only the isolation level, and not
   * durability. By default, the reads of the final phase must also show every committed
   * transaction. If the isolation level forbids stale reads, lost transactions are detected even
   * without that check.
   */
  public Bank withoutDurability() {
    return new Bank(load.withoutDurability());
  }

  /**
   * Returns a workload that checks that the total never changes, that no balance is negative, and
   * that transfers and reads are strictly serializable.
   */
  public Workload strictlySerializable() {
    return promising(Isolation.STRICT_SERIALIZABLE);
  }

  /**
   * Returns a workload that checks the bank's invariants under the given isolation level: every
   * read of all accounts returns the initial total and no negative balance.
   *
   * @throws IllegalArgumentException if the level is weaker than {@link
   *     Isolation#PARALLEL_SNAPSHOT}. Such a level permits lost updates, which change the total
   */
  public Workload promising(Isolation level) {
    // Only one open is in flight at a time: a duplicate could double the total.
    Generator open = invoke("open", OPENING).synchronize().repeat().stagger(RETRY).untilOk();
    Generator work = mix(weighted(3, fromSeed(Bank::transfer)), weighted(1, read().repeat()));
    return load.workload(
        "bank",
        open.then(work.stagger(load.pace())),
        written ->
            Stream.of(
                FinalRead.until(
                        Op.invoke("read", ACCOUNTS), CommittedState.ofBank(written.history()))
                    .agreeing()),
        number -> transfer(new SplittableRandom(number)),
        load.checkerName("bank", level),
        load.checker("bank", level, IsolationCheckers.bank(level)));
  }

  private static Generator read() {
    return invoke("read", ACCOUNTS);
  }

  private static Op transfer(RandomGenerator random) {
    int from = random.nextInt(ACCOUNTS.size());
    int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
    long amount = 1L + random.nextInt(MOST);
    return Op.invoke(
        "transfer", Map.of("from", ACCOUNTS.get(from), "to", ACCOUNTS.get(to), "amount", amount));
  }
}
