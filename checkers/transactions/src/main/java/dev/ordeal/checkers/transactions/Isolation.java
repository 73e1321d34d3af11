package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.transactions.internal.isolation.Order;
import dev.ordeal.checkers.transactions.internal.isolation.Rule;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An isolation level: the guarantee that a database gives to concurrent transactions.
 *
 * <p>The definitions are those of Adya (1999), Cerone, Bernardi and Gotsman (2015), and Biswas and
 * Enea (2019). A level with <em>session order</em> requires that each transaction sees the earlier
 * transactions of the same client. A level with <em>real-time order</em> requires that each
 * transaction sees all transactions that completed before it began.
 */
public enum Isolation {
  /** Read uncommitted (Adya's PL-1): forbids only dirty writes (G0). */
  READ_UNCOMMITTED(Rule.WRITES, Order.NONE, "pl-1"),
  /** Adya's PL-2, the weakest form of read committed: transactions read only committed data. */
  READ_COMMITTED_ONLY(Rule.COMMITTED, Order.NONE, "pl-2"),
  /**
   * Monotonic atomic view: once a transaction has read one write of another transaction, it reads
   * no value that the other transaction overwrote.
   */
  MONOTONIC_ATOMIC_VIEW(Rule.MONOTONIC, Order.NONE),
  /** Read committed: {@link #MONOTONIC_ATOMIC_VIEW} with session order. */
  READ_COMMITTED(Rule.MONOTONIC, Order.CLIENTS),
  /** Read atomic, with session order: a transaction sees all or none of another one's writes. */
  READ_ATOMIC(Rule.ATOMIC, Order.CLIENTS),
  /**
   * Causal consistency, with session order: a transaction that sees another one also sees all of
   * that transaction's causal predecessors.
   */
  CAUSAL(Rule.CAUSAL, Order.CLIENTS, "causal-consistency"),
  /** Prefix consistency: each transaction sees a prefix of one global commit order. */
  PREFIX(Rule.PREFIX, Order.NONE, "prefix-consistency"),
  /** {@link #PREFIX} with session order: each client sees its own earlier transactions. */
  SESSION_PREFIX(Rule.PREFIX, Order.CLIENTS),
  /**
   * Parallel snapshot isolation: no update is lost, but snapshots may disagree on the commit order.
   */
  PARALLEL_SNAPSHOT(Rule.PARALLEL, Order.NONE, "psi"),
  /**
   * {@link #PARALLEL_SNAPSHOT} with session order: each client sees its own earlier transactions.
   */
  SESSION_PARALLEL_SNAPSHOT(Rule.PARALLEL, Order.CLIENTS),
  /**
   * Snapshot isolation: each transaction reads from one snapshot, and of two transactions that
   * write the same key, one sees the other.
   */
  SNAPSHOT(Rule.SNAPSHOT, Order.NONE, "si"),
  /** {@link #SNAPSHOT} with session order: each client sees its own earlier transactions. */
  SESSION_SNAPSHOT(Rule.SNAPSHOT, Order.CLIENTS, "strong-session-snapshot-isolation"),
  /**
   * {@link #SNAPSHOT} with real-time order: each transaction sees all transactions that completed
   * before it began.
   */
  STRONG_SNAPSHOT(Rule.SNAPSHOT, Order.TIME),
  /**
   * Repeatable read (Adya's PL-2.99). It differs from {@link #SERIALIZABLE} only for predicate
   * reads, which are not checked, so the two levels give the same verdicts.
   */
  REPEATABLE_READ(Rule.SERIAL, Order.NONE, "pl-2.99"),
  /** Serializability: transactions appear to execute one at a time, in some order. */
  SERIALIZABLE(Rule.SERIAL, Order.NONE, "pl-3"),
  /**
   * {@link #SERIALIZABLE} with session order: the serial order respects the order of each client.
   */
  SESSION_SERIALIZABLE(Rule.SERIAL, Order.CLIENTS, "strong-session-serializable"),
  /**
   * Strict serializability: transactions appear to execute one at a time, and a transaction that
   * completed before another one began comes first.
   */
  STRICT_SERIALIZABLE(Rule.SERIAL, Order.TIME, "strong-serializable");

  private final Rule rule;
  private final Order order;
  private final List<String> names;

  Isolation(Rule rule, Order order, String... names) {
    this.rule = rule;
    this.order = order;
    this.names = List.of(names);
  }

  Rule rule() {
    return rule;
  }

  Order order() {
    return order;
  }

  /**
   * Returns the name of this level on the command line and in verdicts, such as {@code
   * snapshot-isolation}.
   */
  public String word() {
    return name().endsWith("SNAPSHOT") ? kebab() + "-isolation" : kebab();
  }

  private String kebab() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether this level is at least as strong as {@code other}. */
  public boolean includes(Isolation other) {
    return rule.includes(other.rule) && order.includes(other.order);
  }

  /**
   * Returns the level with the given name, ignoring case, or empty if there is none. The name may
   * be a level such as {@code snapshot-isolation}, {@code SI} or {@code PL-2}, or a product
   * followed by its own name for a level: {@code PostgreSQL repeatable read} is {@link #SNAPSHOT}.
   *
   * <p>{@code TiDB repeatable read} is {@link #READ_COMMITTED_ONLY}, as MySQL's repeatable read is,
   * because in TiDB's default <a
   * href="https://docs.pingcap.com/tidb/v8.4/pessimistic-transaction">pessimistic mode</a> a write
   * reads the latest committed version. {@code TiDB optimistic repeatable read} is {@link
   * #SNAPSHOT}.
   */
  public static Optional<Isolation> named(String name) {
    String plain = name.strip().toLowerCase(Locale.ROOT).replaceAll("[\\s_]+", "-");
    return Arrays.stream(values())
        .filter(level ->
            level.word().equals(plain)
                || level.kebab().equals(plain)
                || level.names.contains(plain))
        .findFirst()
        .or(() -> ProductLevels.named(plain));
  }

  /**
   * Converts a {@code TRANSACTION_*} constant of {@code java.sql.Connection} to the isolation level
   * of the same name in the SQL standard. Many database products give different guarantees under
   * these names; use {@link #named} to look up what a product's level really guarantees.
   *
   * @throws IllegalArgumentException if {@code level} is {@code TRANSACTION_NONE} or is not an
   *     isolation constant
   */
  public static Isolation ofJdbc(int level) {
    return switch (level) {
      case 1 -> READ_UNCOMMITTED;
      case 2 -> READ_COMMITTED;
      case 4 -> REPEATABLE_READ;
      case 8 -> SERIALIZABLE;
      default ->
          throw new IllegalArgumentException(
              "level must be an isolation level of java.sql.Connection other than TRANSACTION_NONE,"
                  + " but was "
                  + level);
    };
  }

  /** Returns the names of all levels, separated by commas, for use in messages. */
  public static String words() {
    return Arrays.stream(values()).map(Isolation::word).collect(Collectors.joining(", "));
  }
}
