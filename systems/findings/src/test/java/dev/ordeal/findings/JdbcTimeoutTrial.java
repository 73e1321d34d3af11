package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.partition;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.History;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.jdbc.Database;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The timeout of {@link Database} holds with real drivers and pools during a long partition. */
@Tag("long")
@Tag("real")
@ExtendWith(OrdealExtension.class)
class JdbcTimeoutTrial {

  @Test
  @Requires(program = "mariadbd", debian = "mariadb-server-core")
  @Needs(Need.SHELL)
  void with_mariadb(Trial trial) {
    assertOperationsEnd(trial.on(MariaDbTrial.server("ON")), MariaDbTrial.DATABASE);
  }

  @Test
  @Needs(Need.POSTGRES)
  void with_hikari_and_postgresql(Trial trial) {
    try (var pool = new HikariDataSource()) {
      Database database = Database.of(pool);
      Client.Connector pooled =
          node -> {
            synchronized (pool) {
              if (pool.getJdbcUrl() == null) {
                String address = node.address().getHostString() + ":" + node.address().getPort();
                pool.setJdbcUrl("jdbc:postgresql://" + address + "/postgres?user=postgres");
              }
            }
            return database.connect(node);
          };
      assertOperationsEnd(trial.on(PostgresTrial.server("17.4.0")), pooled);
    }
  }

  private static void assertOperationsEnd(Trial trial, Client.Connector database) {
    History history =
        trial
            .workload(Appends.of(database).promising(Isolation.SNAPSHOT))
            .faults(
                partition(Shape.CLIENTS)
                    .every(ofSeconds(30))
                    .lasting(ofSeconds(11))
                    .after(ofSeconds(3)))
            .time(ofSeconds(16))
            .run()
            .assertValid()
            .history();

    long longest =
        history
            .operations()
            .filter(one -> one.f().equals("txn"))
            .mapToLong(one -> one.completion().orElseThrow().time() - one.invoke().time())
            .max()
            .orElseThrow();
    System.out.println("longest operation: " + Duration.ofNanos(longest).toMillis() + " ms");
    assertThat(Duration.ofNanos(longest)).isBetween(ofSeconds(2), ofSeconds(6));
  }
}
