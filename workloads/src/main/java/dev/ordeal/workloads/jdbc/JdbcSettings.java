package dev.ordeal.workloads.jdbc;

import dev.ordeal.harness.client.Client;
import dev.ordeal.workloads.jdbc.Session.Work;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link Database}.
 *
 * @param isolation an isolation constant of {@link Connection}
 * @param timeout the timeout of one operation
 * @param dialect the SQL dialect, or null to detect it
 * @param isLocking whether reads lock their rows
 * @param isFilled whether rows are inserted before a transaction needs them
 * @param thinking the pause between the steps of a transaction
 * @param own the user-defined operations, by function name
 */
record JdbcSettings(
    ConnectionSource source,
    int isolation,
    Duration timeout,
    @Nullable Dialect dialect,
    boolean isLocking,
    boolean isFilled,
    Duration thinking,
    Map<String, Work> own) {

  static JdbcSettings of(ConnectionSource source, Duration timeout) {
    int level = Connection.TRANSACTION_SERIALIZABLE;
    return new JdbcSettings(source, level, timeout, null, false, false, Duration.ZERO, Map.of());
  }

  JdbcSettings withIsolation(int level) {
    return new JdbcSettings(source, level, timeout, dialect, isLocking, isFilled, thinking, own);
  }

  JdbcSettings withTimeout(Duration newTimeout) {
    return new JdbcSettings(
        source, isolation, newTimeout, dialect, isLocking, isFilled, thinking, own);
  }

  JdbcSettings withDialect(Dialect newDialect) {
    return new JdbcSettings(
        source, isolation, timeout, newDialect, isLocking, isFilled, thinking, own);
  }

  JdbcSettings locking() {
    return new JdbcSettings(source, isolation, timeout, dialect, true, isFilled, thinking, own);
  }

  JdbcSettings filled() {
    return new JdbcSettings(source, isolation, timeout, dialect, isLocking, true, thinking, own);
  }

  JdbcSettings thinking(Duration pause) {
    return new JdbcSettings(source, isolation, timeout, dialect, isLocking, isFilled, pause, own);
  }

  JdbcSettings with(String f, Work work) {
    var more = new HashMap<>(own);
    more.put(f, work);
    return new JdbcSettings(
        source, isolation, timeout, dialect, isLocking, isFilled, thinking, Map.copyOf(more));
  }

  /** Returns a connector whose clients share a new table. */
  Client.Connector connector() {
    var rows = new Rows(dialect, isLocking, isFilled, thinking);
    var works = new HashMap<String, Work>();
    Rows.FS.forEach(f -> works.put(f, new Work(rows, false)));
    works.putAll(own);
    return node -> new Session(node, this, works);
  }
}
