package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.mix;

import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transactional read-write register workload. Transactions read and write a few shared registers,
 * which may be stored on different nodes. Single operations read or write a separate set of
 * registers. Instances are immutable.
 *
 * <p>A client must implement these operations:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code txn}</td>
 * <td>{@code [[f, key, value], ...]}, where f is {@code r} or {@code w}</td>
 * <td>the input, with the values that were read filled in</td><td>the transaction was
 * aborted</td></tr>
 * <tr><td>{@code read}</td><td>{@code [key, null]}</td><td>{@code [key, value]}</td><td></td></tr>
 * <tr><td>{@code write}</td><td>{@code [key, value]}</td><td></td><td></td></tr>
 * <tr><td>{@code doubts}, only with {@link #doubts}</td><td></td>
 * <td>{@code {txns: [id, ...]}}: the transactions whose outcome the node does not
 * know</td><td></td></tr>
 * </table>
 *
 * <p>A register that was never written reads as null. The workload never writes the same value
 * twice. Choose the guarantee with {@link #strictlySerializable} or {@link #promising}. In
 * addition, after the final heal no transaction may remain in doubt, and every client must be able
 * to read.
 */
public final class Registers {
  /** The number of shared registers. It is small, so that transactions conflict. */
  private static final int SHARED = 3;

  private static final int SINGLES = 10;
  private static final int MOST_STEPS = 4;
  private static final Duration PACE = Duration.ofMillis(2);
  private static final double KEYS_PER_SECOND = 10;

  private final TransactionLoad load;

  private Registers(TransactionLoad load) {
    this.load = load;
  }

  /**
   * Returns a builder for a register workload whose clients come from the given connector. By
   * default, the workload starts 500 operations per second. Its transactions use 3 registers at a
   * time, and 10 new registers are introduced per second. When strict serializability is checked,
   * half of the operations are single reads and writes instead of transactions.
   */
  public static Registers of(Client.Connector connector) {
    return new Registers(new TransactionLoad(connector, PACE, SHARED, KEYS_PER_SECOND, false));
  }

  /**
   * Returns a workload that checks that transactions on 3 fixed registers are strictly
   * serializable. It also checks that single reads and writes, which use other registers, are
   * linearizable. It starts 500 operations per second. Clients must implement the {@link #doubts}
   * operation, which lists a node's in-doubt transactions.
   */
  public static Workload atomic(Client.Connector connector) {
    return atomic(connector, PACE);
  }

  /**
   * Returns a workload like {@link #atomic(Client.Connector)} with the given mean interval between
   * operations. A shorter interval causes more conflicts.
   */
  public static Workload atomic(Client.Connector connector, Duration pace) {
    return staying(connector, pace).strictlySerializable();
  }

  /**
   * Returns a workload of read-modify-write transactions that checks strict serializability. Each
   * transaction reads and then writes one or two of 3 fixed registers, so a stale read becomes a
   * lost update. Clients must implement the {@link #doubts} operation, which lists a node's
   * in-doubt transactions.
   *
   * @param pace the mean interval between transactions
   */
  public static Workload updates(Client.Connector connector, Duration pace) {
    return staying(connector, pace)
        .workload(Numbered.ops(Registers::update), Isolation.STRICT_SERIALIZABLE);
  }

  private static Registers staying(Client.Connector connector, Duration pace) {
    return new Registers(new TransactionLoad(connector, pace, SHARED, 0, true));
  }

  /**
   * Returns a copy that starts at most the given number of operations per second. The default is
   * 500.
   */
  public Registers pace(double opsPerSecond) {
    return new Registers(load.withPace(opsPerSecond));
  }

  /**
   * Returns a copy whose transactions use {@code atOnce} registers at a time (default 3), and that
   * introduces {@code newPerSecond} new registers per second (default 10). If {@code newPerSecond}
   * is 0, the registers are fixed.
   */
  public Registers keys(int atOnce, double newPerSecond) {
    return new Registers(load.withKeys(atOnce, newPerSecond));
  }

  /**
   * Returns a copy that also sends {@code doubts} requests in the final phase, to check that no
   * node still has an in-doubt transaction. This is off by default.
   *
   * <p>A transaction is <em>in doubt</em> on a node that does not know whether it committed, as in
   * two-phase commit. The operation {@code doubts} has no input, and must return {@code {txns: [id,
   * ...]}} with the ids of those transactions on the client's node.
   */
  public Registers doubts() {
    return new Registers(load.withDoubts());
  }

  /**
   * Returns a copy of this builder whose workload checks only the isolation level, and not
   * durability. By default, the reads of the final phase must also show every committed
   * transaction. If the isolation level forbids stale reads, lost transactions are detected even
   * without that check.
   */
  public Registers withoutDurability() {
    return new Registers(load.withoutDurability());
  }

  /**
   * Returns a workload that checks that transactions are strictly serializable, and that the single
   * operations on each register are linearizable.
   */
  public Workload strictlySerializable() {
    return promising(Isolation.STRICT_SERIALIZABLE);
  }

  /**
   * Returns a workload that checks the given isolation level. Use {@link Isolation#named} to look
   * up a level by the name that a database product gives it. Single reads and writes are generated
   * only for strict serializability, because weaker levels guarantee nothing about them.
   */
  public Workload promising(Isolation level) {
    MovingKeys shared = load.moving(load.keys());
    MovingKeys singles = load.moving(SINGLES);
    Generator txns =
        Numbered.ops((random, number, context) ->
            lookingBack(txn(shared, random, number, context), shared, random, context));
    return workload(
        hasSingles(level)
            ? mix(
                txns,
                Numbered.ops((random, number, context) -> single(singles, random, number, context)))
            : txns,
        level);
  }

  private static boolean hasSingles(Isolation level) {
    return level == Isolation.STRICT_SERIALIZABLE;
  }

  private Workload workload(Generator work, Isolation level) {
    return load.workload(
        "registers",
        work.stagger(load.pace()),
        written -> finalReads(written, level),
        number -> Op.invoke("txn", List.of(List.of("w", shared(0), number))),
        load.checkerName("multi-register", level),
        load.checker("multi-register", level, IsolationCheckers.registers(level)));
  }

  private Stream<FinalRead> finalReads(Written written, Isolation level) {
    var shared =
        TransactionLoad.finalReads(
            load.moving(load.keys()).groups(written.time(), SHARED).map(Registers::read),
            written,
            level);
    var singles =
        load.moving(SINGLES)
            .all(written.time())
            .map(key -> "s" + key)
            .filter(written::wasUsed)
            .map(written::finalReadOfRegister);
    return hasSingles(level) ? Stream.concat(shared, singles) : shared;
  }

  /**
   * Returns a transaction of one to four steps. A read is usually followed by a write of its key.
   */
  private static Op txn(MovingKeys keys, RandomGenerator random, long number, Context context) {
    var steps = new ArrayList<List<Object>>();
    int count = 1 + random.nextInt(MOST_STEPS);
    String key = "";
    boolean wasRead = false;
    for (int i = 0; i < count; i++) {
      boolean isUpdate = wasRead && random.nextInt(3) > 0;
      key = isUpdate ? key : shared(keys.anyHot(context, random));
      wasRead = !isUpdate && random.nextBoolean();
      steps.add(wasRead ? r(key) : List.of("w", key, number * MOST_STEPS + i));
    }
    return Op.invoke("txn", steps);
  }

  /**
   * Redirects a trailing read to a recent key that may no longer be written, if the keys change
   * over time. Such a read reveals the last writer of the key early. If only the final reads
   * revealed it, the search for a serial order would have to backtrack over the whole history.
   */
  private static Op lookingBack(Op txn, MovingKeys keys, RandomGenerator random, Context context) {
    if (keys.perSecond() == 0
        || !(txn.value() instanceof List<?> steps)
        || !(steps.get(steps.size() - 1) instanceof List<?> last)
        || !last.get(0).equals("r")) {
      return txn;
    }
    var changed = new ArrayList<Object>(steps);
    long back = random.nextInt(2 * keys.hot());
    changed.set(steps.size() - 1, r(shared(Math.max(0, keys.newest(context) - back))));
    return txn.withValue(changed);
  }

  private static Op update(RandomGenerator random, long number, Context context) {
    int first = random.nextInt(SHARED);
    int count = 1 + random.nextInt(2);
    var steps = new ArrayList<List<Object>>();
    for (int i = 0; i < count; i++) {
      String key = shared((first + i) % SHARED);
      steps.add(r(key));
      steps.add(List.of("w", key, number * 2 + i));
    }
    return Op.invoke("txn", steps);
  }

  private static Op single(MovingKeys keys, RandomGenerator random, long number, Context context) {
    String key = "s" + keys.anyHot(context, random);
    return random.nextBoolean()
        ? Op.invoke("read", pair(key, null))
        : Op.invoke("write", pair(key, number));
  }

  private static Op read(LongStream shared) {
    return Op.invoke("txn", shared.mapToObj(key -> r(shared(key))).toList());
  }

  /** Returns the name of a shared register. The first three are x, y and z. */
  private static String shared(long key) {
    return key < SHARED ? String.valueOf((char) ('x' + key)) : "x" + key;
  }

  private static List<Object> r(String key) {
    return Arrays.asList("r", key, null);
  }

  private static List<Object> pair(String key, @Nullable Object value) {
    return Arrays.asList(key, value);
  }
}
