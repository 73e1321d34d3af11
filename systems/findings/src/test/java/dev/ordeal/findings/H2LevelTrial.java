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
 * Shows that H2's serializable level provides snapshot isolation. {@link H2Trial} shows that it
 * provides no more, in all versions so far.
 *
 * @see <a href="https://github.com/h2database/h2database/issues/2167">H2 issue 2167</a>
 */
@Tag("benchmark")
class H2LevelTrial {
  @RegisterExtension final OrdealExtension ordeal = OrdealExtension.on(RunningBackend.inThisJvm());

  final Appends appends =
      Appends.of(Database.at("jdbc:h2:mem:levels;DB_CLOSE_DELAY=-1").thinking(ofMillis(1)));

  @Test
  void they_read_snapshots(Trial trial) {
    var snapshots = appends.promising(Isolation.SNAPSHOT);
    Seeds.configured(1)
        .assertValid(trial.faults(Plan.calm()).workload(snapshots).time(ofSeconds(3)));
  }
}
