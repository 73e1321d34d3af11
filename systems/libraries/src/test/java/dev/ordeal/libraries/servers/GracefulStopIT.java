package dev.ordeal.libraries.servers;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.jdbc.Sql;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that SIGTERM arrives while a batch in an SQL transaction has items left. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class GracefulStopIT {
  private static final String URL = "jdbc:postgresql://${db.address}/postgres?user=postgres";

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void only_a_worker_that_abandons_its_batch_fails(boolean abandons, Trial trial) {
    Clusters.assumePostgresql();
    var app =
        Service.java("app", BatchApp.class)
            .dependsOn(Service.postgres("db"))
            .arguments("${port}", URL, "" + abandons);
    var actions =
        Actions.of("enqueue", (http, id) -> http.post("/" + id))
            .eventually(Effect.exactlyOnce(Sql.at(URL).ids("select id from done")));
    Trial stop =
        trial.on(Stack.of(app)).workload(actions).recovery(Duration.ofSeconds(5)).allExperiments();
    for (String other :
        List.of("*db: *", "*kill*", "*pause*", "*restart*", "*INSERT queue*", "*COMMIT*")) {
      stop = stop.exclude(other, "it does not stop the worker within its batch");
    }

    Run run = stop.run();

    if (abandons) {
      run.assertAnomaly("lost-effect");
    } else {
      run.assertValid();
    }
  }
}
