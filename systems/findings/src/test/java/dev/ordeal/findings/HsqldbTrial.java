package dev.ordeal.findings;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.running.RunningBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Appends;
import dev.ordeal.workloads.jdbc.Database;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Trials of HSQLDB. It isolates serializable transactions with locks. With {@code hsqldb.tx=mvcc},
 * each transaction reads a snapshot instead, as its manual documents.
 */
@Tag("ci")
class HsqldbTrial {
  @RegisterExtension final OrdealExtension ordeal = OrdealExtension.on(RunningBackend.inThisJvm());

  final Appends locks = Appends.of(Database.at("jdbc:hsqldb:mem:locks"));
  final Appends versions =
      Appends.of(Database.at("jdbc:hsqldb:mem:versions;hsqldb.tx=mvcc").thinking(ofMillis(1)));

  @Test
  void locks_keep_transactions_apart(Trial trial) {
    Seeds.configured(1)
        .assertValid(
            trial.faults(Plan.calm()).workload(locks.strictlySerializable()).time(ofSeconds(3)));
  }

  @Test
  @Tag("benchmark")
  void versions_are_snapshots(Trial trial) {
    var snapshots = versions.promising(Isolation.SNAPSHOT);
    Seeds.configured(1)
        .assertValid(trial.faults(Plan.calm()).workload(snapshots).time(ofSeconds(3)));
  }

  @Test
  @Tag("benchmark")
  void versions_are_not_serializable(Trial trial) {
    var serializable = versions.promising(Isolation.SERIALIZABLE);
    Seeds.configured(1)
        .attempts(3)
        .assertAnomaly(
            trial.faults(Plan.calm()).workload(serializable).time(ofSeconds(3)), "write-skew", 0.8);
  }
}
