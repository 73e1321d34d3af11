package dev.ordeal.findings;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * An application that responds at once, and writes its orders to PostgreSQL in the background, less
 * often than a failover takes. Its mistake is {@code no timeout}.
 */
final class PostgresRelay {
  private static final int PERIOD_SECONDS = 6;

  private final Queue<Long> pending = new ConcurrentLinkedQueue<>();
  private Connection connection = connect();

  private PostgresRelay() throws SQLException {}

  public static void main(String[] arguments) throws IOException, SQLException {
    var relay = new PostgresRelay();
    relay.execute("create table if not exists orders (id bigint)");
    var _ =
        Executors.newSingleThreadScheduledExecutor()
            .scheduleWithFixedDelay(relay::flush, 0, PERIOD_SECONDS, TimeUnit.SECONDS);
    OrderApi.serve(arguments, relay.pending::add);
  }

  private static Connection connect() throws SQLException {
    String timeout = OrderApi.has("no timeout") ? "" : "&socketTimeout=5&connectTimeout=2";
    return DriverManager.getConnection(OrderApi.url() + timeout);
  }

  private void flush() {
    List<Long> batch = List.copyOf(pending);
    try {
      if (connection.isClosed()) {
        connection = connect();
      }
      execute("insert into orders select unnest(array" + batch + "::bigint[])");
      pending.removeAll(batch);
    } catch (SQLException failure) {
      System.err.println("The next flush repeats the batch: " + failure);
    }
  }

  private void execute(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
