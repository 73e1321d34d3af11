package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.powerLoss;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.sql.Connection.TRANSACTION_READ_COMMITTED;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static java.sql.Connection.TRANSACTION_SERIALIZABLE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.Bank;
import dev.ordeal.workloads.Registers;
import dev.ordeal.workloads.jdbc.Database;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * With {@code synchronous_commit=off}, PostgreSQL acknowledges a commit before it has synced the
 * log, so a power loss takes the last transactions. This is a documented trade-off.
 */
@ExtendWith(OrdealExtension.class)
@Needs({Need.POSTGRES, Need.DISKS, Need.ROOT})
@Tag("ci")
class PostgresDurabilityTrial {

  /**
   * Faulty disks are slow, so the programs and an empty database are prepared once, elsewhere. The
   * files of the two template databases are not needed.
   */
  private static final String INSTALL =
      """
      tar xf "$0" && chown nobody . &&
      setpriv --reuid=nobody --regid=nogroup --clear-groups \\
        bin/initdb -D empty -A trust -U postgres --no-locale -E UTF8 --no-sync --wal-segsize=1 &&
      rm -r empty/base/1 empty/base/4
      """;

  /** The copy is synced, so that a power loss takes only what PostgreSQL has not synced. */
  private static final String START =
      """
      if [ ! -d data ]; then
        chown nobody . && cp -a "$0/empty" data && find . -exec sync {} +
      fi
      exec setpriv --reuid=nobody --regid=nogroup --clear-groups "$0/bin/postgres" -D data \\
        -h ${host} -p ${port} -k '' -c deadlock_timeout=20ms -c autovacuum=off \\
        -c max_pred_locks_per_transaction=512 -c synchronous_commit="$1"
      """;

  @TempDir private static Path installation;

  @BeforeAll
  static void install() throws IOException, InterruptedException {
    Process install =
        new ProcessBuilder("sh", "-c", INSTALL, PostgresTrial.archive("17.4.0"))
            .directory(installation.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(install.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, install.waitFor(), output);
  }

  @Test
  @Tag("benchmark")
  void asynchronous_commit_loses_appends(Trial trial) {
    Seeds.configured(1)
        .attempts(3)
        .assertAnomaly(appends(trial, "off", Isolation.SNAPSHOT), "lost-append");
  }

  @Test
  @Tag("benchmark")
  void synchronous_commit_loses_none(Trial trial) {
    Seeds.configured(1).assertValid(appends(trial, "on", Isolation.SNAPSHOT));
  }

  @Tag("benchmark")
  @ParameterizedTest
  @EnumSource(names = {"SERIALIZABLE", "SNAPSHOT", "READ_COMMITTED"})
  void only_synchronous_commit_is_durable_at(Isolation level, Trial trial) {
    Seeds.configured(1).attempts(3).assertAnomaly(appends(trial, "off", level), "lost-append");
    Seeds.configured(1).assertValid(appends(trial, "on", level));
  }

  @Tag("benchmark")
  @Test
  void registers_and_a_bank_show_the_same(Trial trial) {
    // These workloads commit less often than appends, so they meet more power losses.
    Database database = database(Isolation.SNAPSHOT);
    var registers = Registers.of(database).promising(Isolation.SNAPSHOT);
    Seeds.configured(1)
        .attempts(3)
        .assertAnomaly(on(trial, "off").workload(registers).time(ofSeconds(24)), "lost-write");
    Seeds.configured(1).assertValid(on(trial, "on").workload(registers));
    var bank = Bank.of(database).promising(Isolation.SNAPSHOT);
    Seeds.configured(1)
        .attempts(3)
        .assertAnomaly(on(trial, "off").workload(bank).time(ofSeconds(24)), "lost-transfer");
    Seeds.configured(1).assertValid(on(trial, "on").workload(bank));
  }

  @Tag("benchmark")
  @Test
  void synchronous_commit_withstands_everything(Trial trial) {
    Seeds.configured(1).assertValid(underEverything(trial, "on"));
  }

  @Tag("benchmark")
  @Test
  void asynchronous_commit_loses_appends_under_everything(Trial trial) {
    Seeds.configured(1)
        .attempts(3)
        .assertAnomaly(underEverything(trial, "off"), "lost-append", 0.9);
  }

  private static Trial underEverything(Trial trial, String synchronousCommit) {
    return appends(trial, synchronousCommit, Isolation.SERIALIZABLE)
        .faults(Plan.everything())
        .time(ofSeconds(60));
  }

  private static Trial appends(Trial trial, String synchronousCommit, Isolation level) {
    return on(trial, synchronousCommit).workload(Appends.of(database(level)).promising(level));
  }

  private static Database database(Isolation level) {
    return PostgresTrial.DATABASE.isolation(
        switch (level) {
          case READ_COMMITTED -> TRANSACTION_READ_COMMITTED;
          case SNAPSHOT -> TRANSACTION_REPEATABLE_READ;
          default -> TRANSACTION_SERIALIZABLE;
        });
  }

  private static Trial on(Trial trial, String synchronousCommit) {
    return trial
        .on(
            ProcessBackend.of(1, "sh", "-c", START, installation.toString(), synchronousCommit)
                .probe(Question.postgresql())
                .startTimeout(ofSeconds(120))
                .withDisks())
        .faults(
            powerLoss(Targets.all()).every(ofSeconds(5)).lasting(ofMillis(200)).after(ofSeconds(3)))
        .time(ofSeconds(9));
  }
}
