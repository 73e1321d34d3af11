package dev.ordeal.workloads;

import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * A transactional list-append workload, like Jepsen's: transactions append to lists and read them.
 * Each read of a list reveals the order of the appends to it. Instances are immutable.
 *
 * <p>A client must implement these operations:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code txn}</td>
 * <td>{@code [[f, key, value], ...]}, where f is {@code r} or {@code append}</td>
 * <td>the input, with the lists that were read filled in</td><td>the transaction was
 * aborted</td></tr>
 * <tr><td>{@code doubts}, only with {@link #doubts}</td><td></td>
 * <td>{@code {txns: [id, ...]}}: the transactions whose outcome the node does not
 * know</td><td></td></tr>
 * </table>
 *
 * <p>A list that was never appended to reads as null. The workload never appends the same element
 * twice. Choose the guarantee with {@link #strictlySerializable} or {@link #promising}. In
 * addition, after the final heal no transaction may remain in doubt, and every client must be able
 * to read.
 *
 * <p>Only a few lists are in use at a time, and new lists keep replacing old ones. This tests reads
 * of lists that do not exist yet, which some databases handle incorrectly because there is no row
 * to lock.
 */
public final class Appends {
  private static final int KEYS = 12;
  private static final int FEW_KEYS = 5;

  /** The number of lists that one transaction reads in the final phase. */
  private static final int AT_ONCE = 4;

  private static final int MOST_STEPS = 4;
  private static final double SLOW_PER_SECOND = 200;
  private static final Duration FAST = Duration.ofNanos(500_000);
  private static final double KEYS_PER_SECOND = 100;

  private final TransactionLoad load;

  private Appends(TransactionLoad load) {
    this.load = load;
  }

  /**
   * Returns a builder for a list-append workload whose clients come from the given connector. By
   * default, the workload starts up to 2,000 transactions per second, uses 5 lists at a time, and
   * introduces 100 new lists per second.
   */
  public static Appends of(Client.Connector connector) {
    return new Appends(new TransactionLoad(connector, FAST, FEW_KEYS, KEYS_PER_SECOND, false));
  }

  /**
   * Returns a workload that checks strict serializability with 200 transactions per second on 12
   * fixed lists. Clients must implement the {@link #doubts} operation, which lists a node's
   * in-doubt transactions.
   */
  public static Workload lists(Client.Connector connector) {
    return of(connector).keys(KEYS, 0).doubts().strictlySerializable();
  }

  /**
   * Returns a copy that starts at most the given number of transactions per second. The default is
   * 2,000.
   */
  public Appends pace(double opsPerSecond) {
    return new Appends(load.withPace(opsPerSecond));
  }

  /**
   * Returns a copy of this builder whose transactions use {@code atOnce} lists at a time (default
   * 5). Each second, {@code newPerSecond} new lists (default 100) replace old ones. If {@code
   * newPerSecond} is 0, the same lists are used throughout the run. Such lists keep growing and
   * make reads expensive, so the default rate then drops to 200 transactions per second.
   */
  public Appends keys(int atOnce, double newPerSecond) {
    boolean isTooFast = newPerSecond == 0 && load.pace().equals(FAST);
    TransactionLoad slower = isTooFast ? load.withPace(SLOW_PER_SECOND) : load;
    return new Appends(slower.withKeys(atOnce, newPerSecond));
  }

  /**
   * Returns a copy that also sends {@code doubts} requests in the final phase, to check that no
   * node still has an in-doubt transaction. This is off by default.
   *
   * <p>A transaction is <em>in doubt</em> on a node that does not know whether it committed, as in
   * two-phase commit. The operation {@code doubts} has no input, and must return {@code {txns: [id,
   * ...]}} with the ids of those transactions on the client's node.
   */
  public Appends doubts() {
    return new Appends(load.withDoubts());
  }

  /**
   * Returns a copy of this builder whose workload checks only the isolation level, and not
   * durability. By default, the reads of the final phase must also show every committed
   * transaction. If the isolation level forbids stale reads, lost transactions are detected even
   * without that check.
   */
  public Appends withoutDurability() {
    return new Appends(load.withoutDurability());
  }

  /**
   * Returns a workload that checks strict serializability: the transactions appear to execute one
   * at a time, each at some instant between its invocation and its completion.
   */
  public Workload strictlySerializable() {
    return promising(Isolation.STRICT_SERIALIZABLE);
  }

  /**
   * Returns a workload that checks the given isolation level. Use {@link Isolation#named} to look
   * up a level by the name that a database product gives it.
   */
  public Workload promising(Isolation level) {
    MovingKeys keys = load.moving(load.keys());
    return load.workload(
        "appends",
        Numbered.ops((random, number, context) -> txn(keys, random, number, context))
            .stagger(load.pace()),
        written ->
            TransactionLoad.finalReads(
                keys.groups(written.time(), AT_ONCE).map(Appends::read), written, level),
        number -> Op.invoke("txn", List.of(List.of("append", key(0), number))),
        load.checkerName("list-append", level),
        load.checker("list-append", level, IsolationCheckers.appends(level)));
  }

  private static Op txn(MovingKeys keys, RandomGenerator random, long number, Context context) {
    var steps = new ArrayList<List<Object>>();
    int count = 1 + random.nextInt(MOST_STEPS);
    for (int i = 0; i < count; i++) {
      String key = key(keys.anyHot(context, random));
      steps.add(random.nextBoolean() ? r(key) : List.of("append", key, number * MOST_STEPS + i));
    }
    return Op.invoke("txn", steps);
  }

  private static Op read(LongStream keys) {
    return Op.invoke("txn", keys.mapToObj(key -> r(key(key))).toList());
  }

  private static String key(long number) {
    return "k" + number;
  }

  private static List<Object> r(String key) {
    return Arrays.asList("r", key, null);
  }
}
