package dev.ordeal.workloads.jdbc;

import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.workloads.jdbc.Session.Work;
import java.sql.Connection;
import java.time.Duration;
import java.util.Properties;
import javax.sql.DataSource;

/**
 * A connector for JDBC databases. Its clients implement the operations of {@link
 * dev.ordeal.workloads.Appends}, {@link dev.ordeal.workloads.Registers} and {@link
 * dev.ordeal.workloads.Bank}, and create a new table named {@code ordeal_...} for each run.
 * Instances are immutable.
 *
 * <pre>{@code
 * Appends.of(Database.at("jdbc:postgresql://{node}/postgres?user=postgres")).strictlySerializable()
 * }</pre>
 *
 * <p>Each operation is one transaction. A failure before the commit is sent is recorded as {@code
 * fail}. If the commit fails, its SQLState decides. Class 40 (except 40003) and other definite
 * rejections, such as a constraint violation, are recorded as {@code fail}. Anything else, such as
 * a lost connection (08), a server shutdown (57P01) or a timeout, is indeterminate ({@code info}),
 * unless the transaction was read-only. Each process has its own connection, and opens a new one if
 * that breaks.
 *
 * <p>If a read finds the table missing (42P01, 42S02) on a server that had it, the read is {@code
 * ok} with no rows, so that the checker reports the lost data. The table is not dropped after the
 * run.
 */
public final class Database implements RunConnector {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The placeholder for the host and port of a client's node. */
  private static final String NODE = "{node}";

  private final JdbcSettings settings;

  /** Used when clients are opened outside a trial, so that {@link #forRun} is never called. */
  private final Client.Connector standing;

  private Database(JdbcSettings settings) {
    this.settings = settings;
    this.standing = settings.connector();
  }

  /**
   * Returns a connector for the database at a JDBC URL. In the URL, the placeholder {@code {node}}
   * stands for the host and port of the client's node. By default, transactions are serializable
   * and time out after 2 seconds.
   *
   * @throws IllegalArgumentException if no JDBC driver accepts the URL
   */
  public static Database at(String url) {
    return at(url, new Properties());
  }

  /**
   * Returns a connector like {@link #at(String)} that logs in with a user name and a password.
   *
   * @throws IllegalArgumentException if no JDBC driver accepts the URL
   */
  public static Database at(String url, String user, String password) {
    var properties = new Properties();
    properties.setProperty("user", user);
    properties.setProperty("password", password);
    return at(url, properties);
  }

  private static Database at(String url, Properties properties) {
    Drivers.require(url.replace(NODE, "localhost:1"));
    return of(new ConnectionSource(node -> Drivers.connect(at(node, url), properties), false));
  }

  /**
   * Returns a connector that borrows a connection from the given pool for each operation. By
   * default, transactions are serializable and time out after 2 seconds.
   */
  public static Database of(DataSource pool) {
    return of(new ConnectionSource(node -> pool.getConnection(), true));
  }

  private static Database of(ConnectionSource source) {
    return new Database(JdbcSettings.of(source, TIMEOUT));
  }

  private static String at(Node node, String url) {
    if (!url.contains(NODE)) {
      return url;
    }
    var address = node.address();
    return url.replace(NODE, address.getHostString() + ":" + address.getPort());
  }

  /**
   * Returns a copy that uses the given JDBC isolation level, such as {@link
   * Connection#TRANSACTION_REPEATABLE_READ}. The default is {@link
   * Connection#TRANSACTION_SERIALIZABLE}.
   */
  public Database isolation(int level) {
    return new Database(settings.withIsolation(level));
  }

  /**
   * Returns a copy with the given timeout for a whole operation, from obtaining a connection to the
   * commit. The default is 2 seconds. When an operation times out, its connection is aborted.
   *
   * <p>The timeout applies whichever JDBC call blocks. A commit that was not yet sent by then is
   * never sent.
   */
  public Database timeout(Duration timeout) {
    return new Database(settings.withTimeout(timeout));
  }

  /**
   * Returns a copy that uses the given SQL dialect. By default, the dialect is chosen by the
   * product name that the driver reports.
   */
  public Database dialect(Dialect dialect) {
    return new Database(settings.withDialect(dialect));
  }

  /**
   * Returns a copy that reads with {@code select ... for update}. By default, it uses a plain
   * select.
   */
  public Database lockingReads() {
    return new Database(settings.locking());
  }

  /**
   * Returns a copy of this connector that inserts an empty row for each key in advance, so that no
   * transaction looks for a row that does not exist. By default, the first write of a key inserts
   * its row.
   */
  public Database rowsFirst() {
    return new Database(settings.filled());
  }

  /**
   * Returns a copy that pauses between the steps of a transaction, to simulate an application's
   * think time. This makes transactions overlap however fast the database is. The default is no
   * pause.
   */
  public Database thinking(Duration pause) {
    return new Database(settings.thinking(pause));
  }

  /**
   * Returns a copy of this connector whose clients execute each operation with the function name
   * {@code f} by running the given transaction.
   */
  public Database on(String f, Transaction transaction) {
    return new Database(settings.with(f, new Work(transaction, false)));
  }

  /**
   * Returns a copy that performs operations named {@code f} with a single statement in autocommit
   * mode. If the statement throws, the operation is indeterminate unless the SQLState is a definite
   * rejection.
   */
  public Database onStatement(String f, Transaction statement) {
    return new Database(settings.with(f, new Work(statement, true)));
  }

  @Override
  public Client.Connector forRun() {
    return settings.connector();
  }

  @Override
  public Client connect(Node node) throws Exception {
    return standing.connect(node);
  }
}
