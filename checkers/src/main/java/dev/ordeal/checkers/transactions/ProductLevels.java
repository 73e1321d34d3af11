package dev.ordeal.checkers.transactions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps the isolation level names of database products to the guarantees that they actually give,
 * according to their manuals and to published tests.
 */
final class ProductLevels {
  private static final Map<String, Isolation> LEVELS = new LinkedHashMap<>();

  static {
    // "Transaction Isolation" in the manual: repeatable read is snapshot isolation.
    promise("postgresql", "read-uncommitted", Isolation.READ_COMMITTED);
    promise("postgresql", "read-committed", Isolation.READ_COMMITTED);
    promise("postgresql", "repeatable-read", Isolation.SNAPSHOT);
    promise("postgresql", "serializable", Isolation.SERIALIZABLE);
    // Writes see the latest committed data but reads do not, so this is neither repeatable read nor
    // snapshot isolation.
    for (String product : List.of("mysql", "mariadb")) {
      promise(product, "read-uncommitted", Isolation.READ_UNCOMMITTED);
      promise(product, "read-committed", Isolation.READ_COMMITTED);
      promise(product, "repeatable-read", Isolation.READ_COMMITTED_ONLY);
      promise(product, "serializable", Isolation.SERIALIZABLE);
    }
    // Oracle's serializable level allows write skew.
    promise("oracle", "read-committed", Isolation.READ_COMMITTED);
    promise("oracle", "serializable", Isolation.SNAPSHOT);
    promise("sql-server", "read-committed", Isolation.READ_COMMITTED_ONLY);
    promise("sql-server", "repeatable-read", Isolation.REPEATABLE_READ);
    promise("sql-server", "snapshot", Isolation.SNAPSHOT);
    promise("sql-server", "serializable", Isolation.SERIALIZABLE);
    promise("cockroachdb", "serializable", Isolation.SERIALIZABLE);
    // "TiDB Pessimistic Transaction Mode" in the manual: in this mode, the default since 3.0.8,
    // writes read the latest committed version as in MySQL. Only the optimistic mode has snapshots.
    promise("tidb", "repeatable-read", Isolation.READ_COMMITTED_ONLY);
    promise("tidb", "pessimistic-repeatable-read", Isolation.READ_COMMITTED_ONLY);
    promise("tidb", "optimistic-repeatable-read", Isolation.SNAPSHOT);
    promise("mongodb", "snapshot", Isolation.SNAPSHOT);
    promise("spanner", "serializable", Isolation.STRICT_SERIALIZABLE);
    promise("foundationdb", "serializable", Isolation.STRICT_SERIALIZABLE);
  }

  private ProductLevels() {}

  private static void promise(String product, String name, Isolation level) {
    LEVELS.put(product + "-" + name, level);
  }

  /**
   * Returns the level for a product name and level name in kebab case, or empty if it is unknown.
   */
  static Optional<Isolation> named(String name) {
    return Optional.ofNullable(LEVELS.get(name.replace("postgres-", "postgresql-")));
  }
}
