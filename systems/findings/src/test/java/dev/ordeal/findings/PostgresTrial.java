package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.reset;
import static java.sql.Connection.TRANSACTION_READ_COMMITTED;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Registers;
import dev.ordeal.workloads.jdbc.Database;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of PostgreSQL's isolation levels. In 12.3, serializable transactions can miss each other's
 * inserts of new rows; 12.4 fixed this.
 *
 * @see <a href="https://jepsen.io/analyses/postgresql-12.3">Jepsen's analysis</a>
 */
@ExtendWith(OrdealExtension.class)
@Needs(Need.POSTGRES)
@Tag("benchmark")
class PostgresTrial {
  static final Database DATABASE = Database.at("jdbc:postgresql://{node}/postgres?user=postgres");

  /**
   * Starts PostgreSQL from an archive that the build puts into {@code target/postgres}. PostgreSQL
   * does not run as root, and setpriv replaces itself with the server, as a node's command must.
   * The short deadlock timeout keeps deadlocked transactions from waiting for a second. fsync is
   * off, because a kill does not lose unsynced writes.
   */
  private static final String START =
      """
      as=; [ "$(id -u)" != 0 ] || as="setpriv --reuid=nobody --regid=nogroup --clear-groups"
      if [ ! -f data/PG_VERSION ]; then
        tar xf "$0" && mkdir -p data && { [ -z "$as" ] || chown nobody . data; }
        $as bin/initdb -D data -A trust -U postgres --no-locale -E UTF8 --no-sync
      fi
      exec $as bin/postgres -D data -h ${host} -p ${port} -k '' \\
        -c deadlock_timeout=20ms -c max_pred_locks_per_transaction=512 -c fsync=off
      """;

  @Test
  void transactions_miss_each_others_new_rows(Trial trial) {
    // The bug shows only once every few seconds.
    Seeds.configured(1)
        .attempts(3)
        .assertAnomaly(on(trial, "12.3.0", moving()).time(ofSeconds(15)), "write-skew", 0.8);
  }

  @Test
  void transactions_miss_no_rows_that_are_there(Trial trial) {
    var staying = Appends.of(DATABASE.rowsFirst()).keys(12, 0).strictlySerializable();
    Seeds.configured(1).assertValid(on(trial, "12.3.0", staying));
  }

  /** PostgreSQL's manual documents this. */
  @Test
  void repeatable_read_is_snapshot_isolation(Trial trial) {
    var repeatable = Appends.of(DATABASE.isolation(TRANSACTION_REPEATABLE_READ));
    Seeds.configured(1).assertValid(on(trial, "17.4.0", repeatable.promising(Isolation.SNAPSHOT)));
  }

  @Test
  void repeatable_read_is_not_serializable(Trial trial) {
    var repeatable = Appends.of(DATABASE.isolation(TRANSACTION_REPEATABLE_READ));
    var serializable = repeatable.promising(Isolation.SERIALIZABLE);
    Seeds.configured(1)
        .attempts(3)
        .assertAnomaly(on(trial, "17.4.0", serializable), "write-skew", 0.8);
  }

  @Test
  void read_committed_satisfies_its_level_but_not_snapshot_isolation(Trial trial) {
    var committed = Registers.of(DATABASE.isolation(TRANSACTION_READ_COMMITTED));
    Seeds.configured(1)
        .assertValid(on(trial, "17.4.0", committed.promising(Isolation.READ_COMMITTED)));
    var snapshots = committed.promising(Isolation.SNAPSHOT);
    Seeds.configured(1)
        .attempts(3)
        .assertAnomaly(on(trial, "17.4.0", snapshots), "lost-update", 0.8);
  }

  @Test
  void a_later_version_keeps_its_guarantee_under_crashes_and_broken_connections(Trial trial) {
    var crashes = kill(Targets.one()).every(ofSeconds(4)).lasting(ofMillis(500));
    var resets = reset(Shape.CLIENTS).every(ofSeconds(3)).lasting(ofMillis(200));
    Seeds.configured(1)
        .assertValid(
            on(trial, "17.4.0", moving())
                .faults(Plan.together(crashes, resets))
                .time(ofSeconds(15)));
  }

  private static Workload moving() {
    return Appends.of(DATABASE).strictlySerializable();
  }

  private static Trial on(Trial trial, String version, Workload workload) {
    return trial.on(server(version)).workload(workload).faults(Plan.calm()).time(ofSeconds(5));
  }

  static ProcessBackend server(String version) {
    return ProcessBackend.of(1, "sh", "-c", START, archive(version)).probe(Question.postgresql());
  }

  static String archive(String version) {
    return Path.of("target/postgres", version, "postgres-linux-x86_64.txz")
        .toAbsolutePath()
        .toString();
  }
}
