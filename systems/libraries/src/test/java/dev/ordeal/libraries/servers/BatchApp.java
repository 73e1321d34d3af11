package dev.ordeal.libraries.servers;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Queues the id of each {@code POST /ID} in PostgreSQL. A worker polls twice a second, and moves up
 * to four ids to the table {@code done} in each transaction.
 */
public final class BatchApp {
  private static final int BATCH = 4;

  private final String url;
  private final boolean abandonsBatch;
  private volatile boolean isStopping;

  private BatchApp(String url, boolean abandonsBatch) {
    this.url = url;
    this.abandonsBatch = abandonsBatch;
  }

  /** Takes its port, the JDBC URL, and whether a shutdown commits an unfinished batch. */
  public static void main(String[] args) throws IOException, SQLException {
    var app = new BatchApp(args[1], Boolean.parseBoolean(args[2]));
    var sql = DriverManager.getConnection(app.url).createStatement();
    sql.execute(
        "create table if not exists queue (id int); create table if not exists done (id int)");
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0])), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            sql.execute(
                "insert into queue values ("
                    + Long.parseLong(exchange.getRequestURI().getPath().substring(1))
                    + ")");
            exchange.sendResponseHeaders(204, -1);
          } catch (SQLException failure) {
            throw new IOException(failure);
          }
        });
    var ended = new CompletableFuture<Void>();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              app.isStopping = true;
              ended.join();
            }));
    server.start();
    try {
      app.work();
    } finally {
      ended.complete(null);
    }
  }

  private void work() throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var claim = connection.createStatement();
        var insert = connection.createStatement()) {
      connection.setAutoCommit(false);
      while (!isStopping) {
        var ids =
            claim.executeQuery(
                "delete from queue where id in (select id from queue limit "
                    + BATCH
                    + ") returning id");
        int moved = 0;
        while (ids.next() && !(isStopping && abandonsBatch)) {
          moved += insert.executeUpdate("insert into done values (" + ids.getInt(1) + ")");
        }
        connection.commit();
        LockSupport.parkNanos(Duration.ofMillis(moved < BATCH ? 500 : 0).toNanos());
      }
    }
  }
}
