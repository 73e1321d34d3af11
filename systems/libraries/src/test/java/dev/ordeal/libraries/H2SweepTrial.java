package dev.ordeal.libraries;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A sweep of H2's TCP server. Acknowledged inserts must survive a process kill. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class H2SweepTrial {

  /** H2 writes each commit before it responds, and reuses free space immediately. */
  private static final String URL = "jdbc:h2:tcp://%s/./set;WRITE_DELAY=0;RETENTION_TIME=0";

  private static final JavaCommand SERVER =
      JavaCommand.of("org.h2.tools.Server")
          .flags("-Dh2.bindAddress=127.0.0.1")
          .arguments("-tcp", "-tcpPort", "${port}", "-baseDir", "${data}", "-ifNotExists");

  private static final Client.Connector CLIENT =
      Outcomes.standard()
          .within(ofSeconds(5))
          .reads("read")
          .connector(node ->
              Clients.set(
                  id -> execute(node, "insert into elements values (" + id + ")"),
                  () -> execute(node, "select id from elements")));

  /** Uses a new connection, because H2 compacts its file when the last connection closes. */
  private static List<Long> execute(Node node, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(URL.formatted(node.hostPort()));
        var statement = connection.createStatement()) {
      var ids = new ArrayList<Long>();
      if (statement.execute(sql)) {
        for (var rows = statement.getResultSet(); rows.next(); ) {
          ids.add(rows.getLong(1));
        }
      }
      return ids;
    }
  }

  /** Opens the database, so that a corrupt file counts as a failed restart. */
  private static boolean isReady(Node node) {
    try {
      execute(node, "create table if not exists elements (id bigint primary key)");
      return true;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Trial sweep(Trial trial) {
    return trial
        .on(ProcessBackend.of(1, SERVER).readyWhen(H2SweepTrial::isReady))
        .workload(Sets.durable(CLIENT))
        .concurrency(2)
        .pace(0.03)
        .faults(Plan.sweep())
        .time(ofMinutes(35));
  }

  @Test
  void acknowledged_inserts_survive(Trial trial) {
    Seeds.configured(1).assertValid(sweep(trial));
  }
}
