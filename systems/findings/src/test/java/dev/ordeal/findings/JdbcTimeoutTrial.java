package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.partition;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.jdbc.Database;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The timeout of {@link Database} holds with real drivers and pools during a long partition. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class JdbcTimeoutTrial {
  /** The default of {@link Database#timeout}. */
  private static final Duration TIMEOUT = ofSeconds(2);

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
                Plan.when(
                    Trigger.ok(100, "txn"),
                    partition(Shape.CLIENTS).once(TIMEOUT.multipliedBy(10))))
            .time(ofSeconds(30))
            .run()
            .assertValid()
            .history();

    var cut = FaultTimeline.inferred(history).faults().get(0);
    long middle = (cut.applied().time() + cut.healing().time()) / 2;
    var early =
        history.operations().filter(one -> one.f().equals("txn") && one.invoke().time() < middle);
    assertThat(early)
        .allMatch(one -> end(one) < cut.healing().time(), "ends before the heal")
        .anyMatch(one -> end(one) - one.invoke().time() >= TIMEOUT.toNanos(), "times out");
  }

  private static long end(Operation one) {
    return one.completion().orElseThrow().time();
  }
}
