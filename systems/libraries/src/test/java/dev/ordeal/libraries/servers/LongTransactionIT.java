package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.jdbc.Sql;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the restarts grow with the commits of an application, and not with its statements. */
@Tag("ci")
class LongTransactionIT {
  private static final String URL = "jdbc:postgresql://${db.address}/postgres?user=postgres";
  private static final int TABLES = 20;

  /** Inserts the id of each {@code POST /ID} into all tables, in one transaction. */
  public static final class App {
    private App() {}

    public static void main(String[] args) throws IOException, SQLException {
      Connection db = DriverManager.getConnection(args[1]);
      try (var sql = db.createStatement()) {
        for (char table = 'a'; table < 'a' + TABLES; table++) {
          sql.execute("create table if not exists " + table + " (id bigint)");
        }
      }
      db.setAutoCommit(false);
      var address =
          new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]));
      var server = HttpServer.create(address, 0);
      server.createContext("/", exchange -> serve(exchange, db));
      server.start();
    }

    private static void serve(HttpExchange exchange, Connection db) throws IOException {
      try (exchange;
          var sql = db.createStatement()) {
        long id = Long.parseLong(exchange.getRequestURI().getPath().substring(1));
        for (char table = 'a'; table < 'a' + TABLES; table++) {
          sql.execute("insert into " + table + " values (" + id + ")");
        }
        db.commit();
        exchange.sendResponseHeaders(204, -1);
      } catch (SQLException failure) {
        throw new IOException(failure);
      }
    }
  }

  @Test
  void inner_writes_only_lose_their_responses() {
    Clusters.assumePostgresql();
    var app =
        Service.java("app", App.class).dependsOn(Service.postgres("db")).arguments("${port}", URL);
    var actions =
        Actions.of("insert", (http, id) -> http.post("/" + id))
            .rate(10)
            .eventually(Effect.exactlyOnce(Sql.at(URL).ids("select id from t")))
            .quietPeriod(Duration.ofMillis(100));

    Run run =
        Trial.named("long-transaction")
            .on(Stack.of(app))
            .workload(actions)
            .allExperiments()
            .exclude("*", "only the names count")
            .run();

    assertThat(run.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    String commit = "COMMIT after INSERT a and INSERT b and INSERT c and 17 more";
    var names = run.experiments().stream().map(ExperimentResult::name).toList();
    assertThat(names)
        .filteredOn(name -> name.contains("lose the response to INSERT"))
        .hasSize(TABLES);
    assertThat(names)
        .filteredOn(name -> name.matches(".*: (delay|kill|stop).*INSERT.*"))
        .containsExactlyInAnyOrder(
            "app->db: delay and then burst INSERT a",
            "app->db: delay and then burst " + commit,
            "app: kill before " + commit + " to db",
            "app: kill after " + commit + " to db",
            "app: stop gracefully during INSERT a to db",
            "app: stop gracefully during " + commit + " to db");
  }
}
