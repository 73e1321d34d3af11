package dev.ordeal.libraries.servers;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.libraries.servers.SqlApp.Mode;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the verdicts of the default plan on a database that fails over. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class FailoverVerdictsTrial {
  private static final String URL =
      "jdbc:mysql://${db.address}/d?user=root&createDatabaseIfNotExist=true&socketTimeout=2000"
          + "&connectTimeout=2000&useServerPrepStmts=true&cachePrepStmts=true&sslMode=";

  @TempDir private Path folder;

  private Run run(Trial trial, Mode mode, String tls) throws IOException {
    Clusters.assumeInstalled("mariadbd");
    Path ids = Files.createFile(folder.resolve("ids"));
    var app =
        Service.java("app", SqlApp.class)
            .arguments("${port}", URL + tls, mode.name(), ids.toString())
            .dependsOn(MysqlFailoverIT.server().failsOver())
            .readyAt("/");
    var requests =
        Actions.of("request", (http, id) -> http.post("/?" + id))
            .eventually(Effect.exactlyOnce(() -> Files.readAllLines(ids)))
            .quietPeriod(Duration.ofMillis(300));
    var list = trial.on(Stack.of(app)).workload(requests).recovery(ofSeconds(20)).allExperiments();
    // A failover cannot affect a reader, and a valid list needs some experiment that does.
    return ExperimentSelection.only(mode == Mode.READS ? "db: *" : "db: fail over", list::run);
  }

  @Test
  void a_pool_that_keeps_its_connection_never_recovers(Trial trial) throws IOException {
    assertThat(run(trial, Mode.KEEPS, "DISABLED").assertAnomaly("no-progress").text())
        .contains("db: fail over");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVICTS", "VALIDATES"})
  void a_pool_that_replaces_its_connection_passes(Mode mode, Trial trial) throws IOException {
    Run run = run(trial, mode, "DISABLED").assertValid();

    assertThat(run.verdict().evidence().faults().get("failover").bit()).isPositive();
  }

  @Test
  void a_reader_passes_with_the_failover_listed_as_untested(Trial trial) throws IOException {
    assertThat(run(trial, Mode.READS, "DISABLED").assertValid().text())
        .contains("the read-only connections carried only reads");
  }

  @Test
  void tls_is_named_with_its_fix(Trial trial) throws IOException {
    assertThatThrownBy(run(trial, Mode.KEEPS, "PREFERRED")::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContainingAll("app->db is encrypted", "sslMode=DISABLED");
  }
}
