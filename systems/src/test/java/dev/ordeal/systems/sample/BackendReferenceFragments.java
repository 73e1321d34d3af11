package dev.ordeal.systems.sample;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import java.nio.file.Path;

/**
 * Holds the code of the reference of services and backends, so that it is compiled. The fields
 * stand in for the reader's own objects.
 */
abstract class BackendReferenceFragments {
  Trial trial;
  Stack stack;
  Service app;
  Http api;

  void services() {
    var db = Service.container("db", "postgres:17").environment("POSTGRES_PASSWORD", "test");
    var shop =
        Service.java("app", Path.of("target/shop.jar"))
            .replicas(2)
            .dependsOn(db)
            .arguments("--server.port=${port}", "--db=${db.address}");
    trial.on(Stack.of(shop));
  }

  Object droppingPackets() {
    return trial.on(Stack.of(app).packets());
  }

  Object composeFiles2() {
    return stack.with("seed", Service::runsOnce).with("mailer", Service::withoutPort);
  }

  Object readinessChecksStartTimeoutAndLeader() {
    return app.leaderWhen(node ->
        "leader".equals(api.at(node.direct(node.name())).get("/status").send().field("role")));
  }

  Object probes() {
    return app.probe(Question.saying("PING\r\n").answered("+PONG"));
  }
}
