package dev.ordeal.findings;

import static java.sql.Connection.TRANSACTION_READ_UNCOMMITTED;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Registers;
import dev.ordeal.workloads.jdbc.Database;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of MariaDB. At repeatable read, its default level, a transaction reads from a snapshot but
 * writes to the latest version, so updates are lost. With {@code innodb_snapshot_isolation}, the
 * default since 11.6.2, it provides snapshot isolation.
 *
 * @see <a href="https://jepsen.io/analyses/mysql-8.0.34">Jepsen's analysis of MySQL, 2023</a>
 */
@Requires(program = "mariadbd", debian = "mariadb-server-core")
@ExtendWith(OrdealExtension.class)
@Needs(Need.SHELL)
@Tag("ci")
class MariaDbTrial {
  static final Database DATABASE =
      Database.at("jdbc:mariadb://{node}/test?user=root").isolation(TRANSACTION_REPEATABLE_READ);

  static Stack server(String isOfSnapshots) {
    return Stack.of(Service.mysql("db").arguments("--innodb-snapshot-isolation=" + isOfSnapshots));
  }

  static Trial trial(Trial trial, String isOfSnapshots) {
    return trial
        .on(server(isOfSnapshots))
        .faults(Plan.calm())
        .workload(Appends.of(DATABASE).promising(Isolation.SNAPSHOT))
        .time(ofSeconds(8));
  }

  @Test
  @Tag("benchmark")
  void repeatable_read_loses_updates(Trial trial) {
    Seeds.configured(1).attempts(3).assertAnomaly(trial(trial, "OFF"), "lost-update", 0.8);
  }

  @Test
  @Tag("benchmark")
  void with_snapshot_isolation_it_loses_none(Trial trial) {
    Seeds.configured(1).assertValid(trial(trial, "ON"));
  }

  /** Deadlock victims are rolled back after other transactions have read their appends. */
  @Test
  @Tag("benchmark")
  void read_uncommitted_allows_dirty_reads_of_lists(Trial trial) {
    var dirty = Appends.of(DATABASE.isolation(TRANSACTION_READ_UNCOMMITTED));
    Seeds.configured(1)
        .assertValid(trial(trial, "OFF").workload(dirty.promising(Isolation.READ_UNCOMMITTED)));
  }

  @Test
  @Tag("benchmark")
  void read_uncommitted_allows_dirty_reads_of_registers(Trial trial) {
    var dirty = Registers.of(DATABASE.isolation(TRANSACTION_READ_UNCOMMITTED));
    Seeds.configured(1)
        .assertValid(trial(trial, "OFF").workload(dirty.promising(Isolation.READ_UNCOMMITTED)));
  }
}
