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

@Tag("ci")
class H2Trial {
  @RegisterExtension final OrdealExtension ordeal = OrdealExtension.on(RunningBackend.inThisJvm());

  final Database database =
      Database.at("jdbc:h2:mem:trial;DB_CLOSE_DELAY=-1").thinking(ofMillis(1));

  @Test
  void is_not_serializable(Trial trial) {
    var appends = Appends.of(database).promising(Isolation.SERIALIZABLE);
    var brief = trial.faults(Plan.calm()).workload(appends).time(ofSeconds(3));
    Seeds.configured(1).attempts(100).assertAnomaly(brief, "write-skew");
  }
}
