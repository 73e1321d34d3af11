package app.development;

import static java.util.concurrent.TimeUnit.SECONDS;

import app.App;
import app.Primary;
import io.reactiverse.pgclient.PgClient;
import io.reactiverse.pgclient.PgPool;
import io.reactiverse.pgclient.PgPoolOptions;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Inserts a row for each action, through the reactive pool. */
public class PgClientOrders {
  private static Primary<PgPool> db;

  public static void main(String[] arguments) throws Exception {
    System.setProperty("vertx.disableDnsResolver", "true");
    var vertx = Vertx.vertx();
    var options = new PgPoolOptions().setHost(App.host("db")).setPort(App.port("db"));
    options.setDatabase("postgres").setUser("postgres").setMaxSize(4);
    options.setConnectTimeout(2000).setIdleTimeout(3);
    db = new Primary<>(() -> PgClient.pool(vertx, options), PgPool::close);
    // The first call also loads the classes, which takes long on a busy machine.
    db.use(pool -> run(pool, "create table if not exists done (id bigint primary key)", 20));
    App.serve(id -> db.use(pool -> run(pool, "insert into done values (" + id + ")", 2)));
  }

  private static void run(PgPool pool, String sql, int seconds) throws Exception {
    var done = new CompletableFuture<Void>();
    var isSent = new AtomicBoolean();
    pool.getConnection(acquired -> {
      if (acquired.failed()) {
        App.log("cannot connect: " + acquired.cause());
        done.completeExceptionally(acquired.cause());
        return;
      }
      isSent.set(true);
      var connection = acquired.result();
      connection.query(
          sql,
          result -> {
            if (result.succeeded()) {
              done.complete(null);
            } else {
              done.completeExceptionally(result.cause());
            }
            App.attempt(connection::close);
          });
    });
    try {
      done.get(seconds, SECONDS);
    } catch (TimeoutException timeout) {
      if (!isSent.get()) {
        throw new TimeoutException("the pool has no connection");
      }
      db.replace(pool); // The client cannot evict a single silent connection.
      throw timeout;
    }
  }
}
